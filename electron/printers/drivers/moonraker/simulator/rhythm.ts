/** When the real Klipper and Moonraker speak. Each host has phases of its own. */
import { setTimeout as sleep } from 'node:timers/promises';
import { repeat } from '../../../simulator/server.ts';

/** Klipper reads its objects this often, and a query waits for that. See `webhooks.py`. */
const TICK_MS = 250;
/** Moonraker sends its statistics to every client, whatever that has subscribed to. See `proc_stats.py`. */
const STATISTICS_MS = 1000;

export type Rhythm = Readonly<{ nextTick: () => Promise<void> | undefined; stop: () => void }>;

/** For a printer that only `advance` moves. It answers at once, and sends no statistics. */
export const NO_RHYTHM: Rhythm = { nextTick: () => undefined, stop: () => undefined };

export function startRhythm(sendStatistics: (statistics: object) => void): Rhythm {
  const phaseMs = Math.random() * TICK_MS;
  return {
    nextTick: () => sleep(TICK_MS - ((performance.now() + phaseMs) % TICK_MS)),
    stop: repeat(STATISTICS_MS, () => sendStatistics(statistics())),
  };
}

/** Those of a Raspberry Pi with four cores. */
function statistics() {
  const percent = () => Math.round(Math.random() * 2000) / 100;
  const traffic = (bytes: number) => ({
    rx_bytes: bytes,
    tx_bytes: bytes,
    rx_packets: bytes >> 9,
    tx_packets: bytes >> 9,
    rx_errs: 0,
    tx_errs: 0,
    rx_drop: 0,
    tx_drop: 0,
    bandwidth: percent(),
  });
  const bytes = Math.round(performance.now() * 3);
  return {
    moonraker_stats: { time: Date.now() / 1000, cpu_usage: percent(), memory: 52_340, mem_units: 'kB' },
    cpu_temp: 40 + percent(),
    network: { lo: traffic(bytes), eth0: traffic(0), wlan0: traffic(bytes) },
    system_cpu_usage: { cpu: percent(), cpu0: percent(), cpu1: percent(), cpu2: percent(), cpu3: percent() },
    system_memory: { total: 1_892_528, available: 1_514_208, used: 378_320 },
    websocket_connections: 1,
  };
}
