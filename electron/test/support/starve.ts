/** Simulates a slow machine by pausing a process periodically. */
import type { ShopProcesses } from './shop-processes.ts';

/**
 * Alternately runs the workstation for `awakeMs` and pauses it for `asleepMs`. Returns a function that stops
 * this.
 */
export function starve(shop: ShopProcesses, number: number, awakeMs: number, asleepMs: number): () => void {
  let timer: NodeJS.Timeout;
  const sleep = () => {
    shop.signal(number, 'SIGSTOP');
    timer = setTimeout(wake, asleepMs);
  };
  const wake = () => {
    shop.signal(number, 'SIGCONT');
    timer = setTimeout(sleep, awakeMs);
  };
  sleep();
  return () => {
    clearTimeout(timer);
    shop.signal(number, 'SIGCONT');
  };
}
