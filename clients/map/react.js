'use client';

import { createElement, useEffect, useImperativeHandle, useLayoutEffect, useRef } from 'react';
import { loadMap } from './index.js';

const MAP_SETTINGS = [
  'event', 'node', 'publicKey', 'holdToken', 'buyer', 'buyerSignature', 'channels', 'selectable', 'theme', 'startSelection', 'askTicketType',
  'ticketTypeLimits',
];
const MAP_EVENTS = [
  'Ready', 'Pick', 'Selection', 'Expired', 'Gone', 'Say', 'Age', 'Stale', 'Wait', 'SoldOut', 'Returned', 'Sale', 'Prices', 'Room', 'Failed',
];

/** Renders an element, the same on a server and in a browser: settings are given to it as properties, once it is there. */
function useElement(tag, settings, events, { ref, ...props }) {
  const element = useRef(null);
  const latest = useRef(props);
  useImperativeHandle(ref, () => element.current, []);
  useLayoutEffect(() => {
    settings.filter((name) => name in props || name in latest.current).forEach((name) => (element.current[name] = props[name]));
    latest.current = props;
  });
  useLayoutEffect(() => {
    const ended = new AbortController();
    for (const name of events) {
      element.current.addEventListener(name.toLowerCase(), (event) => latest.current[`on${name}`]?.(event.detail, event), { signal: ended.signal });
    }
    return () => ended.abort();
  }, [events]);
  // A map starts loading as soon as it is in the document, before any effect: by then it must know its node and event.
  const own = [...settings.filter((name) => name !== 'node' && name !== 'event'), ...events.map((name) => `on${name}`)];
  const others = Object.fromEntries(Object.entries(props).filter(([name]) => !own.includes(name)));
  // The element gives itself a role, a name and its colours.
  return [createElement(tag, { ...others, ref: element, suppressHydrationWarning: true }), element];
}

export function SeatkeeperMap(props) {
  const [rendered, element] = useElement('seatkeeper-map', MAP_SETTINGS, MAP_EVENTS, props);
  useEffect(() => {
    loadMap(props.node).catch(({ message }) => element.current?.dispatchEvent(new CustomEvent('failed', { detail: { message } })));
  }, [props.node, element]);
  return rendered;
}

const LIST_SETTINGS = ['for', 'categories'];
const LIST_EVENTS = ['ShowAll'];

export function SeatkeeperList(props) {
  return useElement('seatkeeper-list', LIST_SETTINGS, LIST_EVENTS, props)[0];
}
