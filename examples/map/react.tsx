import { StrictMode } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { Seats } from './seats.js';

const page = <StrictMode><Seats /></StrictMode>;
const main = document.querySelector('main')!;

// A framework renders this on its server.
main.innerHTML = renderToString(page);
hydrateRoot(main, page);
