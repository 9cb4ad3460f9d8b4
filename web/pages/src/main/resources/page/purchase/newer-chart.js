// @ts-check

/** @typedef {{labels: string[], indexOf: (label: string) => number}} Chart */

/**
 * Names objects by their places in a newer drawing of the house; what is gone there is left out.
 * @param {Chart} before
 * @param {Chart} chart
 * @param {Map<number, unknown>[]} all by object
 */
export function moveTo(before, chart, all) {
  for (const objects of all) {
    const found = [...objects].map(([object, what]) => /** @type {const} */ ([chart.indexOf(before.labels[object]), what]));
    objects.clear();
    found.filter(([object]) => object >= 0).forEach(([object, what]) => objects.set(object, what));
  }
}
