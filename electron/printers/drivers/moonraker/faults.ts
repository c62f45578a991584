/** Turns Klipper's error messages into faults. */
import type { PrinterFault } from '#shared/contract/printer-status.ts';

const HEATER_FAULT = /not heating at expected rate|thermal runaway|\bADC\b/i;

/** Klipper follows the cause with paragraphs of advice. */
export const firstLine = (message: string | null | undefined) => message?.trim().split('\n')[0] ?? '';

export function faultOf(message: string | null, otherwise: PrinterFault['kind']): PrinterFault {
  const text = firstLine(message);
  return {
    kind: /heater|temp\b|temperature|thermal|\bADC\b/i.test(text) ? 'temperature' : otherwise,
    code: '',
    text,
  };
}

/**
 * An error that Klipper survived, and keeps until the next print. Most that mention a temperature are the file's
 * mistakes, such as "Extrude below minimum temp".
 */
export function commandFault(message: string | null): PrinterFault {
  const text = firstLine(message);
  return HEATER_FAULT.test(text)
    ? { kind: 'temperature', code: '', text, past: true }
    : { kind: 'other', code: '', text };
}
