import { loadMap } from '@seatkeeper/map';
import { show } from './show.js';

const map = document.querySelector('seatkeeper-map')!;
const say = (text: string) => (document.querySelector('#said')!.textContent = text);

Object.assign(map, show);
map.addEventListener('selection', ({ detail }) => say(`Chosen: ${detail.selection.length}. Held: ${detail.held?.objects.length ?? 0}.`));
map.addEventListener('failed', ({ detail }) => say(detail.message));
document.querySelector('#hold')!.addEventListener('click', () => map.hold());
loadMap(show.node).catch((error) => say(error.message));
