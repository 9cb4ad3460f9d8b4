// @ts-check
// metrics-api.mjs CERTIFICATE KEY KUBELET...: serves the kubelets' measurements to the autoscaler, in place of metrics-server,
// which neither Debian nor conda-forge builds.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { exchange } from './shop-client.mjs';

const VERSION = 'metrics.k8s.io/v1beta1';
const [certificate, key, ...kubelets] = process.argv.slice(2);

/**
 * @typedef {{name: string, cpu?: {time: string, usageNanoCores?: number}, memory?: {workingSetBytes: number}}} Container
 * @typedef {{podRef: object, containers?: Container[]}} Pod
 */

/**
 * @param {string} kubelet
 * @returns {Promise<Pod[]>}
 */
function podsOf(kubelet) {
  return exchange(`http://${kubelet}:10255/stats/summary?only_cpu_and_memory=true`, 'GET', {}, '')
    .then((response) => JSON.parse(response.body).pods ?? [])
    .catch(() => []);
}

/** Only gateways: the autoscaler asks for nothing else. */
async function podMetrics() {
  const pods = (await Promise.all(kubelets.map(podsOf))).flat();
  return pods.flatMap(({ podRef, containers }) => (containers ?? [])
    .filter(({ name, cpu }) => name === 'gateway' && cpu?.usageNanoCores !== undefined)
    .map(({ name, cpu, memory }) => ({
      metadata: podRef,
      timestamp: cpu?.time,
      window: '15s',
      containers: [{ name, usage: { cpu: `${cpu?.usageNanoCores}n`, memory: String(memory?.workingSetBytes ?? 0) } }],
    })));
}

createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, async (request, response) => {
  const path = String(request.url).split('?')[0];
  response.setHeader('content-type', 'application/json');
  if (path === `/apis/${VERSION}`) {
    const pods = { name: 'pods', singularName: '', namespaced: true, kind: 'PodMetrics', verbs: ['list'] };
    response.end(JSON.stringify({ kind: 'APIResourceList', apiVersion: 'v1', groupVersion: VERSION, resources: [pods] }));
  } else if (path.endsWith('/pods')) {
    response.end(JSON.stringify({ kind: 'PodMetricsList', apiVersion: VERSION, metadata: {}, items: await podMetrics() }));
  } else {
    response.writeHead(404).end();
  }
}).listen(4443, '127.0.0.1');
