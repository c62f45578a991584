import { useEffect, useState } from 'react';
import type { TimedEstimate } from '#shared/dispatch/answers.ts';
import { type CommandInput, CommandSchema } from '#shared/domain/commands.ts';
import { createAskedStore } from '../../lib/asked-store.ts';
import { useClients } from '../../store/clients.ts';
import { watchShop } from '../dispatch/watch-shop.ts';

/** Longer than the gap between the digits of a quantity. */
const DEBOUNCE_MS = 150;

export type EstimateState = Readonly<{ result: TimedEstimate | null; isStale: boolean; hasFailed: boolean }>;

/** Leaves out what does not change the estimate. The customer may still be blank, and the planner knows no attachments. */
function toChange(command: CommandInput | null) {
  if (command?.type !== 'order.create' && command?.type !== 'order.edit') return null;
  const change = {
    ...command,
    customer: command.type === 'order.create' ? '?' : undefined,
    note: undefined,
    attachments: undefined,
  };
  return CommandSchema.safeParse(change).success ? change : null;
}

/** The workstation cannot drop an estimate that it has begun, so the next waits here, where it can be replaced. */
let underWay: Promise<unknown> = Promise.resolve();

/**
 * Has the workstation estimate an unsaved order, and again whenever the shop changes.
 * @returns null if the command is not a valid order. While `isStale`, `result` is an earlier command's, or null.
 */
export function useEstimate(command: CommandInput | null): EstimateState | null {
  const { request } = useClients();
  const key = JSON.stringify(toChange(command));
  const [last, setLast] = useState<Readonly<{ key: string; result: TimedEstimate | null }> | null>(null);
  useEffect(() => {
    const change = JSON.parse(key) as CommandInput | null;
    if (change === null) return;
    const replaced = new AbortController();
    const store = createAskedStore(async () => {
      await underWay;
      replaced.signal.throwIfAborted();
      const asked = request('estimate', { command: change });
      underWay = asked.catch(() => undefined);
      return { key, result: await asked };
    }, watchShop);
    let unsubscribe: (() => void) | undefined;
    const timer = setTimeout(() => {
      unsubscribe = store.subscribe(() => setLast(store.get()));
    }, DEBOUNCE_MS);
    return () => {
      replaced.abort();
      clearTimeout(timer);
      unsubscribe?.();
    };
  }, [request, key]);
  if (key === 'null') return null;
  return { result: last?.result ?? null, isStale: last?.key !== key, hasFailed: last?.result === null };
}
