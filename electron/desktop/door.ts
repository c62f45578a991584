/** Rate-limits and validates every IPC message from the renderer. */
import type { IpcMainEvent, WebContents } from 'electron';
import type { z } from 'zod';
import { type Ration, TokenBuckets } from '../rations/token-buckets.ts';
import { isConsole } from './origin.ts';
import type { Breach } from './policy.ts';

/** IPC messages per page. Far above anything the UI sends. */
const MESSAGE_RATE: Ration = { burst: 1_000, perSecond: 200 };

export type Door = Readonly<{
  /** Registers a handler for a channel. Arguments are validated against the schema first. */
  on: <T>(channel: string, args: z.ZodType<T>, handler: (args: T) => void) => void;
  /** Removes all listeners. */
  close: () => void;
}>;

export type Doorman = Readonly<{
  breach: Breach;
  /**
   * Called when the renderer exceeds its rate limit and should be killed. Its messages are dropped until it
   * exits.
   */
  flood: () => void;
}>;

/**
 * Guards one page. Accepts messages only from its main frame at the UI URL (Electron security checklist, item
 * 17). An invalid payload is also a violation, since the real UI never sends one.
 */
export function openDoor(contents: WebContents, { breach, flood }: Doorman): Door {
  let budget = new TokenBuckets(MESSAGE_RATE);
  let flooded = false;
  const renew = () => {
    budget = new TokenBuckets(MESSAGE_RATE);
    flooded = false;
  };
  contents.on('render-process-gone', renew);
  /** Charges one message to the rate limit. Returns false if the message must be dropped. */
  const spend = (): boolean => {
    // Messages in flight still arrive after the renderer is killed.
    if (flooded) return false;
    if (budget.admits('page', performance.now())) return true;
    flooded = true;
    flood();
    return false;
  };
  const known = new Set<string>();
  // Messages on unknown channels cost the main process time too, so they count towards the limit.
  const elsewhere = (_event: unknown, channel: string) => {
    if (!known.has(channel) && spend())
      breach(`used the unknown channel ${JSON.stringify(channel.slice(0, 60))}`);
  };
  contents.on('ipc-message', elsewhere);
  contents.on('ipc-message-sync', elsewhere);
  const closing: (() => void)[] = [
    () => contents.off('render-process-gone', renew),
    () => contents.off('ipc-message', elsewhere),
    () => contents.off('ipc-message-sync', elsewhere),
  ];
  return {
    on(channel, args, handler) {
      const listener = (event: IpcMainEvent, ...given: unknown[]) => {
        if (!spend()) return;
        if (!isTrusted(event, contents)) {
          breach(`sent ${channel} from an untrusted frame`);
          return;
        }
        const parsed = args.safeParse(given);
        if (parsed.success) handler(parsed.data);
        else breach(`sent ${channel} with an invalid payload`);
      };
      known.add(channel);
      contents.ipc.on(channel, listener);
      closing.push(() => contents.ipc.off(channel, listener));
    },
    close() {
      for (const close of closing.splice(0)) close();
    },
  };
}

function isTrusted({ sender, senderFrame }: IpcMainEvent, contents: WebContents): boolean {
  if (sender !== contents || senderFrame === null) return false;
  return senderFrame === contents.mainFrame && isConsole(senderFrame.url);
}
