const map = document.querySelector('seatkeeper-map');
const buy = document.querySelector('#buy');
const say = (text) => (document.querySelector('#said').textContent = text);

map.addEventListener('say', ({ detail }) => say(detail.text));
map.addEventListener('failed', ({ detail }) => say(detail.message));
map.addEventListener('selection', ({ detail }) => (buy.disabled = detail.selection.length === 0 && !detail.held));

buy.addEventListener('click', async () => {
  const held = map.selection.length > 0 ? await map.hold() : map.held;
  if (!held || map.selection.length > 0) {
    return; // The map has said why.
  }
  try {
    const body = JSON.stringify({ holdToken: held.holdToken, items: held.items });
    const { url, message } = await (await fetch('/checkout', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body })).json();
    url ? location.assign(url) : say(message);
  } catch {
    say('The shop does not answer. Your seats are still held: try again.');
  }
});

const show = await (await fetch('/show')).json();
Object.assign(map, show);
await Promise.all(['map', 'list'].map((name) => import(`${show.node}/map/1/seatkeeper-${name}.js`)));
