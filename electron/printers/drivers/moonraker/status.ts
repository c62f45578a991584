/** Reads single facts from Klipper's objects. */
import type { PrinterReport, Temperature } from '#shared/contract/printer-status.ts';
import type { Status } from './messages.ts';
import { toTenths } from './sensors.ts';
import { OUTCOMES } from './outcomes.ts';

export const isHalted = ({ webhooks }: Status) =>
  webhooks?.state === 'shutdown' || webhooks?.state === 'error';
export const isActive = ({ print_stats }: Status) =>
  print_stats?.state === 'printing' || print_stats?.state === 'paused';

export function positionOf({ virtual_sdcard: card }: Status): PrinterReport['filePosition'] {
  const byte = card?.file_position ?? null;
  const sizeBytes = card?.file_size ?? null;
  // Klipper counts a line ending after the last line, even if there is none.
  return byte === null || sizeBytes === null ? null : { byte: Math.min(byte, sizeBytes), sizeBytes };
}

export function stateOf(state: string | null | undefined): PrinterReport['state'] {
  if (state === 'printing' || state === 'paused') return state;
  return state === 'standby' || OUTCOMES.has(state) ? 'idle' : 'busy';
}

export function temperaturesOf(status: Status): Temperature[] {
  const sensors = [
    ['bed', status.heater_bed],
    ['chamber', status['heater_generic chamber']],
    ['chamber', status['temperature_sensor chamber']],
  ] as const;
  return sensors.flatMap(([heater, sensor]) =>
    typeof sensor?.temperature === 'number'
      ? [{ heater, actual: toTenths(sensor.temperature), target: sensor.target }]
      : [],
  );
}
