/** Defines `<seatkeeper-map>` and `<seatkeeper-list>`, once, with the code of a node. Call it in a browser. */
export function loadMap(node: string): Promise<void>;

/** A seat, a table, a booth, or some places of an area. */
export interface MapObject {
  label: string;
  kind: 'seat' | 'table' | 'booth' | 'area';
  section: string;
  row: string;
  seat: string;
  category: string;
  categoryLabel: string;
  accessible: boolean;
  companion: boolean;
  restrictedView: boolean;
  quantity: number;
}

/** An object of the visitor's. */
export interface ChosenObject extends MapObject {
  /** The key of each ticket's type; none where all is free. */
  ticketTypes?: string[];
}

export interface Held {
  holdToken: string;
  remainingMillis: number;
  objects: ChosenObject[];
  /** The same as the `items` of an order. */
  items: { label: string; quantity: number; ticketType?: string }[];
}

export interface Prices {
  currency: string;
  currencyDigits: number;
  feePerTicket: number;
  feePerOrder: number;
  ticketTypes: { key: string; name: string }[];
  prices: { category: string; ticketType: string; amount: number }[];
}

/** What `GET /v1/events/{event}/sale` answers. */
export interface Sale {
  state: string;
  [field: string]: unknown;
}

/** The `detail` of each event of the map. */
export interface MapDetails {
  ready: { name: string; categories: { key: string; label: string; color: string }[] };
  pick: MapObject & { status: string; free: boolean };
  selection: { selection: ChosenObject[]; held: Held | null };
  expired: { objects: MapObject[] };
  gone: { gone: MapObject[]; offer: MapObject[]; text: string };
  say: { text: string; tone: 'good' | 'warn' | '' };
  age: { ageMillis: number; live: boolean };
  stale: { stale: boolean; ageMillis: number };
  wait: { reason: 'busy' | 'away'; millis: number } | null;
  soldout: { soldOut: boolean };
  returned: { objects: MapObject[] };
  sale: Sale;
  prices: Prices;
  room: null;
  failed: { message: string };
}

/** What a page sets: each is an attribute, too. */
export interface MapSettings {
  event: string;
  node: string;
  publicKey: string;
  holdToken: string;
  buyer: string;
  buyerSignature: string;
  channels: string[];
  selectable: boolean;
  theme: 'dark' | 'light' | '';
  startSelection: string[];
  askTicketType: boolean;
  ticketTypeLimits: Record<string, number>;
}

export interface SeatkeeperMapElement extends HTMLElement, MapSettings {
  readonly ready: boolean;
  readonly selection: ChosenObject[];
  readonly held: Held | null;
  readonly ageMillis: number;
  readonly stale: boolean;
  readonly soldOut: boolean;
  readonly sale: Sale | undefined;
  readonly prices: Prices | undefined;
  select(...labels: string[]): void;
  deselect(...labels: string[]): void;
  clear(): void;
  setTicketType(label: string, ticketType: string, at?: number): boolean;
  hold(): Promise<Held | null>;
  holdBest(count: number, category?: string): Promise<Held | null>;
  release(): Promise<void>;
  takeOffer(): Promise<void>;
  fit(): void;
  zoom(factor: number): void;
  applyTheme(): void;
  addEventListener<Name extends keyof MapDetails>(
    name: Name, listener: (event: CustomEvent<MapDetails[Name]>) => void, options?: boolean | AddEventListenerOptions): void;
  addEventListener(name: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
  removeEventListener<Name extends keyof MapDetails>(
    name: Name, listener: (event: CustomEvent<MapDetails[Name]>) => void, options?: boolean | EventListenerOptions): void;
  removeEventListener(name: string, listener: EventListenerOrEventListenerObject, options?: boolean | EventListenerOptions): void;
}

export interface SeatkeeperListElement extends HTMLElement {
  for: string;
  map: SeatkeeperMapElement | null;
  categories: string[] | null;
}

declare global {
  interface HTMLElementTagNameMap {
    'seatkeeper-map': SeatkeeperMapElement;
    'seatkeeper-list': SeatkeeperListElement;
  }
}
