import { useEffect, useState } from 'react';
import { type Estimated, estimateOrder, type OrderChange } from '#shared/dispatch/order-estimate.ts';
import { type CommandInput, CommandSchema } from '#shared/domain/commands.ts';
import { indexed } from '#shared/domain/state/tables.ts';
import { createSlicedStore } from '../../lib/sliced-store.ts';
import { currentPrincipal } from '../../store/access/auth-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { forecastStore } from '../dispatch/plan-store.ts';

/** Longer than the gap between the digits of a quantity. */
const DEBOUNCE_MS = 150;

type Result = Readonly<{ estimated: Estimated; now: number }>;
export type EstimateState = Readonly<{ result: Result | null; isStale: boolean }>;

/** Leaves out the customer and the note, which may still be blank and do not change the estimate. */
function toChange(command: CommandInput | null) {
  if (command?.type !== 'order.create' && command?.type !== 'order.edit') return undefined;
  const customer = command.type === 'order.create' ? '?' : undefined;
  return CommandSchema.safeParse({ ...command, customer, note: undefined }).data;
}

/** Starts from the forecast that the screens show, which saves computing it again. */
function* estimate(change: OrderChange): Generator<undefined, Result | null> {
  const forecast = forecastStore.get();
  if (forecast === null) return null;
  const { input, jobs: baseline, now } = forecast;
  // A file that has just been dropped is newer than the forecast, and does not affect it.
  const { files, parts } = useReplica.getState().tables;
  const shop = yield* indexed({ ...input.shop, files, parts });
  const estimated = yield* estimateOrder({ ...input, shop, baseline, principal: currentPrincipal() }, change);
  return { estimated, now };
}

/**
 * Estimates an unsaved order, and again whenever the shop changes. A new command cancels the work on the last one.
 * @returns null if the command is not a valid order. While `isStale`, `result` is an earlier command's, or null.
 */
export function useEstimate(command: CommandInput | null): EstimateState | null {
  const key = JSON.stringify(toChange(command) ?? null);
  const [last, setLast] = useState<Readonly<{ key: string; result: Result | null }> | null>(null);
  // The forecast is then ready by the time that the form has a line.
  useEffect(() => forecastStore.subscribe(() => undefined), []);
  useEffect(() => {
    const change = JSON.parse(key) as OrderChange | null;
    if (change === null) return;
    const store = createSlicedStore(() => estimate(change), forecastStore.subscribe);
    let unsubscribe: (() => void) | undefined;
    const timer = setTimeout(() => {
      unsubscribe = store.subscribe(() => setLast({ key, result: store.get() }));
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      unsubscribe?.();
    };
  }, [key]);
  return key === 'null' ? null : { result: last?.result ?? null, isStale: last?.key !== key };
}
