import type { SeatkeeperMapElement } from '@seatkeeper/map';
import { SeatkeeperList, SeatkeeperMap } from '@seatkeeper/map/react';
import { useRef, useState } from 'react';
import { show } from './show.js';

export function Seats() {
  const map = useRef<SeatkeeperMapElement>(null);
  const [shown, setShown] = useState(true);
  const [said, say] = useState('');
  return (
    <>
      <h1>Seats</h1>
      {shown && (
        <SeatkeeperMap
          {...show}
          id="map"
          ref={map}
          selectable
          askTicketType
          ticketTypeLimits={{ child: 1 }}
          onSelection={({ selection, held }) => say(`Chosen: ${selection.length}. Held: ${held?.objects.length ?? 0}.`)}
          onFailed={({ message }) => say(message)}
        />
      )}
      <p role="status">{said}</p>
      <button id="hold" disabled={!shown} onClick={() => map.current?.hold()}>Hold these seats</button>
      <button id="show" onClick={() => setShown(!shown)}>{shown ? 'Hide the map' : 'Show the map'}</button>
      {shown && <SeatkeeperList for="map" />}
    </>
  );
}
