import { dispatchHalt } from '#shared/contract/health-messages.ts';
import { getLiveShop, subscribeToLiveShop } from '../../store/live/use-live-shop.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { availabilityKey } from './selectors.ts';

const getHalt = () => dispatchHalt(useReplica.getState().health);

/** Plans show times to the minute. */
const TICK_MS = 60_000;

/** Reports what may change a plan. Printers report every second, so mere progress waits for a tick. */
export function watchShop(listener: () => void, tickMs = TICK_MS): () => void {
  let before = getLiveShop();
  let halt = getHalt();
  const timer = setInterval(listener, tickMs);
  const unsubscribe = subscribeToLiveShop(() => {
    const after = getLiveShop();
    const hasChanged =
      after.tables !== before.tables ||
      halt !== getHalt() ||
      availabilityKey(after) !== availabilityKey(before);
    before = after;
    halt = getHalt();
    if (hasChanged) listener();
  });
  const stopLive = useReplica.subscribe(({ live }, old) => {
    if (live && !old.live) listener();
  });
  return () => {
    clearInterval(timer);
    stopLive();
    unsubscribe();
  };
}
