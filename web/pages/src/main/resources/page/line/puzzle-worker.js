// @ts-check
import { solve } from './puzzle.js';

/** Solves puzzles beside the page, which goes on meanwhile. */
addEventListener('message', ({ data }) => postMessage(solve(data)));
