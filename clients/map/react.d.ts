import type { HTMLAttributes, ReactElement, Ref } from 'react';
import type { MapDetails, MapSettings, SeatkeeperListElement, SeatkeeperMapElement } from './index.js';

type MapEvent =
  | 'Ready' | 'Pick' | 'Selection' | 'Expired' | 'Gone' | 'Say' | 'Age' | 'Stale' | 'Wait' | 'SoldOut' | 'Returned' | 'Sale' | 'Prices' | 'Room'
  | 'Failed';

/** `onPick={(object, event) => event.preventDefault()}` */
type MapListeners = {
  [Name in MapEvent as `on${Name}`]?: (detail: MapDetails[Lowercase<Name>], event: CustomEvent<MapDetails[Lowercase<Name>]>) => void;
};

export interface SeatkeeperMapProps extends HTMLAttributes<HTMLElement>, Partial<MapSettings>, MapListeners {
  node: string;
  event: string;
  ref?: Ref<SeatkeeperMapElement>;
}

export interface SeatkeeperListProps extends HTMLAttributes<HTMLElement> {
  /** The `id` of a map. */
  for: string;
  categories?: string[] | null;
  onShowAll?: () => void;
  ref?: Ref<SeatkeeperListElement>;
}

export function SeatkeeperMap(props: SeatkeeperMapProps): ReactElement;
export function SeatkeeperList(props: SeatkeeperListProps): ReactElement;
