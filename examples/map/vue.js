import { createApp } from 'vue';
import Seats from './SeatChoice.vue';

createApp(Seats).mount('main');
