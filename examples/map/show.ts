/** Which show is sold: open the pages with `?node=http://localhost:8080&event=gala&key=pk_test_…`. Your own pages have these in their code. */
const asked = new URLSearchParams(globalThis.location?.search);

export const show = { node: asked.get('node') ?? 'http://localhost:8080', event: asked.get('event') ?? 'gala', publicKey: asked.get('key') ?? '' };
