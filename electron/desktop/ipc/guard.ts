/** Rate-limits and validates every IPC message from the renderer. */
import type { IpcMainEvent, WebContents } from 'electron';
import type { z } from 'zod';
import { type RateLimit, TokenBuckets } from '../../platform/rate-limit/token-buckets.ts';
import { isUiUrl } from '../origin.ts';
import type { ViolationReporter } from '../security-policy.ts';

/** The rate limit on one page's IPC messages. It is far above anything the UI sends. */
const MESSAGE_RATE: RateLimit = { burst: 1_000, perSecond: 200 };

export type IpcGuard = Readonly<{
  /** Registers a handler for a channel. Arguments are validated against the schema first. */
  on: <T>(channel: string, args: z.ZodType<T>, handler: (args: T) => void) => void;
  /** Removes all listeners. */
  close: () => void;
}>;

export type IpcGuardCallbacks = Readonly<{
  reportViolation: ViolationReporter;
  /**
   * Called when the renderer exceeds its rate limit and should be killed. Its messages are dropped until it
   * exits.
   */
  onFlood: () => void;
}>;

/**
 * Guards one page. Accepts messages only from its main frame at the UI URL (Electron security checklist, item
 * 17). An invalid payload is also a violation, since the real UI never sends one.
 */
export function createIpcGuard(
  contents: WebContents,
  { reportViolation, onFlood }: IpcGuardCallbacks,
): IpcGuard {
  let budget = new TokenBuckets(MESSAGE_RATE);
  let flooded = false;
  const resetBudget = () => {
    budget = new TokenBuckets(MESSAGE_RATE);
    flooded = false;
  };
  contents.on('render-process-gone', resetBudget);
  /** Charges one message to the rate limit. Returns false if the message must be dropped. */
  const tryConsume = (): boolean => {
    // Messages in flight still arrive after the renderer is killed.
    if (flooded) return false;
    if (budget.tryTake('page', performance.now())) return true;
    flooded = true;
    onFlood();
    return false;
  };
  const knownChannels = new Set<string>();
  // Messages on unknown channels cost the main process time too, so they count towards the limit.
  const checkChannel = (_event: unknown, channel: string) => {
    if (!knownChannels.has(channel) && tryConsume())
      reportViolation(`used the unknown channel ${JSON.stringify(channel.slice(0, 60))}`);
  };
  contents.on('ipc-message', checkChannel);
  contents.on('ipc-message-sync', checkChannel);
  const cleanups: (() => void)[] = [
    () => contents.off('render-process-gone', resetBudget),
    () => contents.off('ipc-message', checkChannel),
    () => contents.off('ipc-message-sync', checkChannel),
  ];
  return {
    on(channel, args, handler) {
      const listener = (event: IpcMainEvent, ...rawArgs: unknown[]) => {
        if (!tryConsume()) return;
        if (!isTrusted(event, contents)) {
          reportViolation(`sent ${channel} from an untrusted frame`);
          return;
        }
        const parsed = args.safeParse(rawArgs);
        if (parsed.success) handler(parsed.data);
        else reportViolation(`sent ${channel} with an invalid payload`);
      };
      knownChannels.add(channel);
      contents.ipc.on(channel, listener);
      cleanups.push(() => contents.ipc.off(channel, listener));
    },
    close() {
      for (const close of cleanups.splice(0)) close();
    },
  };
}

function isTrusted({ sender, senderFrame }: IpcMainEvent, contents: WebContents): boolean {
  if (sender !== contents || senderFrame === null) return false;
  return senderFrame === contents.mainFrame && isUiUrl(senderFrame.url);
}
