<script setup>
import { loadMap } from '@seatkeeper/map';
import { onMounted, ref } from 'vue';
import { show } from './show.js';

const map = ref();
const said = ref('');
const chosen = ({ detail }) => (said.value = `Chosen: ${detail.selection.length}. Held: ${detail.held?.objects.length ?? 0}.`);

onMounted(() => loadMap(show.node).catch((error) => (said.value = error.message)));
</script>

<template>
  <h1>Seats</h1>
  <seatkeeper-map id="map" ref="map" :node="show.node" :event="show.event" :public-key="show.publicKey" selectable ask-ticket-type
    :ticketTypeLimits.prop="{ child: 1 }" @selection="chosen" @failed="said = $event.detail.message" />
  <p role="status">{{ said }}</p>
  <button id="hold" @click="map.hold()">Hold these seats</button>
  <seatkeeper-list for="map" />
</template>
