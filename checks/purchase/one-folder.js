// Lets Node.js find the pages' modules as a browser does: all in one folder.
import { readdirSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { basename } from 'node:path';

const PAGE = new URL('../../web/pages/src/main/resources/page/', import.meta.url);
const files = new Map(readdirSync(PAGE, { recursive: true }).map((file) => [basename(file), new URL(file, PAGE).href]));

registerHooks({ resolve });

function resolve(name, context, next) {
  if (name === 'lit') {
    // The pages have an import map for it; here it is among the packages of the checks.
    return next(name, { ...context, parentURL: import.meta.url });
  }
  const own = name.startsWith('/page/') || context.parentURL?.startsWith(PAGE.href);
  return own ? { url: files.get(basename(name)), format: 'module', shortCircuit: true } : next(name, context);
}
