// @ts-check
import { language } from './language.js';
import { AREA } from './map-chart.js';

/** @import { Chart } from './map-chart.js' */

/**
 * @typedef {{level: number, key: string, parent: string, objects: number[]}} Common
 * @typedef {Common & {object: number}} Leaf
 * @typedef {Common & {object?: undefined, name: string, cache: {children?: ListNode[]}}} Group
 * @typedef {Leaf | Group} ListNode
 * @typedef {ListNode & {size: number, position: number}} SeenNode
 */

/**
 * A venue as a tree of three levels, for those who do not use the picture: sections, their rows,
 * the seats of a row. Tables, booths and areas stand under their section at once.
 *
 * A node is `{level, key, name, objects, children}`; only an object's has `object`. Children are
 * made when they are first asked for.
 */
export class ListModel {
  /** @param {Chart} chart */
  constructor(chart) {
    this.chart = chart;
    /** @type {Set<string>} */
    this.open = new Set();
    this.onlyFree = false;
    /** The categories that are shown, by their indexes; null for all. @type {Set<number> | null} */
    this.wanted = null;
    this.sections = sectionsOf(chart);
  }

  /**
   * Shows some categories only, by their keys; null for all.
   * @param {string[] | null} keys
   */
  limitTo(keys) {
    this.wanted = keys && new Set([...this.chart.categories.keys()].filter((at) => keys.includes(this.chart.categories[at].key)));
  }

  /**
   * The nodes that are seen, in order, each with `size` and `position` among its siblings, and its wanted objects only.
   * @param {(object: number) => boolean} isFree
   */
  visible(isFree) {
    /** @type {SeenNode[]} */
    const found = [];
    const { category } = this.chart;
    const wantedOf = (/** @type {ListNode} */ { objects }) =>
      (this.wanted ? objects.filter((object) => this.wanted?.has(category[object])) : objects);
    const walk = (/** @type {ListNode[]} */ nodes) => {
      const shown = nodes.map((node) => /** @type {const} */ ([node, wantedOf(node)]))
        .filter(([, objects]) => (this.onlyFree ? objects.some(isFree) : objects.length > 0));
      shown.forEach(([node, objects], at) => {
        found.push({ ...node, objects, size: shown.length, position: at + 1 });
        if (this.open.has(node.key)) {
          walk(this.childrenOf(node));
        }
      });
    };
    walk(this.sections);
    return found;
  }

  /**
   * @param {ListNode} node
   * @returns {ListNode[]}
   */
  childrenOf(node) {
    if (node.object !== undefined) {
      return [];
    }
    if (node.level === 1) {
      node.cache.children ??= rowsOf(this.chart, node);
      return node.cache.children;
    }
    return node.objects.map((object) => leaf(object, node));
  }

  /**
   * @param {ListNode} node
   * @param {boolean} open
   */
  toggle(node, open) {
    if (open) {
      this.open.add(node.key);
    } else {
      this.open.delete(node.key);
    }
  }
}

/**
 * @param {number} object
 * @param {{level: number, key: string}} parent
 * @returns {Leaf}
 */
function leaf(object, parent) {
  return { level: parent.level + 1, key: `o${object}`, parent: parent.key, object, objects: [object] };
}

/** @param {Chart} chart */
function sectionsOf(chart) {
  /** @type {Map<number, number[]>} */
  const objectsOf = new Map();
  for (let object = 0; object < chart.count; object++) {
    const section = chart.section[object];
    if (!objectsOf.has(section)) {
      objectsOf.set(section, []);
    }
    objectsOf.get(section)?.push(object);
  }
  /** @type {ListNode[]} */
  const nodes = [];
  for (const [section, objects] of objectsOf) {
    const name = chart.sections[section].name;
    const areas = objects.every((object) => chart.kind[object] === AREA);
    if (areas) {
      objects.forEach((object) => nodes.push({ ...leaf(object, { level: 0, key: '' }), parent: '' }));
    } else {
      nodes.push({ level: 1, key: `s${section}`, parent: '', name, objects, cache: {} });
    }
  }
  const order = (/** @type {ListNode} */ node) => (node.object === undefined ? node.name : chart.displayedLabels[node.object]);
  const collator = new Intl.Collator(language, { numeric: true });
  return nodes.sort((one, other) => collator.compare(order(one), order(other)));
}

/**
 * @param {Chart} chart
 * @param {Group} section
 */
function rowsOf(chart, section) {
  const rows = new Map();
  /** @type {ListNode[]} */
  const nodes = [];
  for (const object of section.objects) {
    const { row } = chart.describe(object);
    if (!row) {
      nodes.push(leaf(object, section));
    } else if (rows.has(row)) {
      rows.get(row).objects.push(object);
    } else {
      const node = { level: 2, key: `${section.key}r${nodes.length}`, parent: section.key, name: row, objects: [object], cache: {} };
      rows.set(row, node);
      nodes.push(node);
    }
  }
  return nodes;
}
