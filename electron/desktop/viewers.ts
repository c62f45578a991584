/** Serves the page of a window: the contract of `shared/contract/`, its texts over IPC. */
import type { WebContents } from 'electron';
import { z } from 'zod';
import type { DesktopParams, DesktopTold } from '../../shared/contract/desktop.ts';
import { CHANNELS } from '../../shared/contract/bridge.ts';
import type { PageActionId } from '../../shared/contract/actions.ts';
import { MAX_TEXT_LENGTH } from '../../shared/contract/limits.ts';
import type { Push } from '../../shared/contract/protocol.ts';
import type { Logger } from '../logging/logger.ts';
import type { Saver } from '../viewer/files.ts';
import { createTextViewer } from '../viewer/text.ts';
import type { TextViewer } from '../viewer/text.ts';
import type { Workstation } from '../workstation-interface.ts';
import { openDoor } from './door.ts';
import type { Doorman } from './door.ts';
import { createFlow } from './flow.ts';

const Session = z.string().min(1).max(64);
const Open = z.tuple([Session]);
const Send = z.tuple([Session, z.string().max(MAX_TEXT_LENGTH)]);
const Keep = z.tuple([]);
const Taken = z.tuple([Session, z.int().nonnegative()]);

export type ViewerOptions = Readonly<{
  /** Resolves with the workstation once it runs; what the page sends before waits for it. */
  workstation: Promise<Workstation>;
  build: string;
  /** Keeps a file where the user says. */
  save: Saver;
  /** Answers what the page asks about the app. Never rejects. */
  desktop: (asked: DesktopParams) => Promise<DesktopTold>;
  log: Logger;
}> &
  Doorman;

export type ServedPage = Readonly<{
  /** Has the page do that; nothing where there is no page that could. */
  act: (id: PageActionId) => void;
  /** Leads the page to that address of its own; one that is being loaded, once it is there. */
  go: (address: string) => void;
  end: () => void;
}>;

type Served = Readonly<{
  session: string;
  push: (push: Push) => void;
  receive: (text: string) => void;
  taken: (total: number) => void;
  end: () => void;
}>;

/** Serves it until `end` is called; each page that is loaded gets a session of its own. */
export function servePage(contents: WebContents, options: ViewerOptions): ServedPage {
  const door = openDoor(contents, options);
  // Whoever started it says why there is none, maybe before any page asked for it.
  options.workstation.catch(() => undefined);
  let served: Served | null = null;
  /** Whether the page of this session has asked for what concerns the app: from then on it follows. */
  let follows = false;
  let wanted: string | null = null;

  const lead = () => {
    if (!follows || wanted === null) return;
    served?.push({ push: 'go', body: { address: wanted } });
    wanted = null;
  };
  const end = () => {
    served?.end();
    served = null;
    follows = false;
  };
  const open = (session: string) => {
    end();
    served = serve(contents, session, {
      ...options,
      desktop: async (asked) => {
        const told = await options.desktop(asked);
        follows = served?.session === session;
        lead();
        return told;
      },
    });
  };
  door.on(CHANNELS.open, Open, ([session]) => open(session));
  door.on(CHANNELS.send, Send, ([session, text]) => {
    if (served?.session === session) served.receive(text);
  });
  door.on(CHANNELS.taken, Taken, ([session, total]) => {
    if (served?.session === session) served.taken(total);
  });
  door.on(CHANNELS.keep, Keep, () => contents.session.flushStorageData());
  // One that only starts may still be denied, and then the page stays and goes on.
  contents.on('did-navigate', end);
  contents.on('render-process-gone', end);
  contents.on('destroyed', end);
  return {
    act: (id) => served?.push({ push: 'action', body: { id } }),
    go: (address) => {
      wanted = address;
      lead();
    },
    end: () => {
      end();
      door.close();
      contents.off('did-navigate', end);
      contents.off('render-process-gone', end);
      contents.off('destroyed', end);
    },
  };
}

/** Texts that wait for the workstation to start; a page sends one or two. */
const MAX_WAITING = 16;
/** A page that leaves more than this lying is gone or hostile. */
const MAX_UNTAKEN_LENGTH = 8 * 1024 * 1024;

function serve(contents: WebContents, session: string, options: ViewerOptions): Served {
  const { build, save, desktop, log, breach, flood } = options;
  const flow = createFlow();
  let viewer: TextViewer | null = null;
  let waiting: string[] = [];
  let ended = false;

  const send = (text: string) => {
    if (ended || contents.isDestroyed()) return;
    if (flow.unsent() > MAX_UNTAKEN_LENGTH) {
      end();
      flood();
      return;
    }
    flow.sent(text.length);
    contents.send(CHANNELS.text, session, text);
  };
  const end = () => {
    ended = true;
    waiting = [];
    viewer?.close();
    flow.end();
  };
  options.workstation.then(
    (workstation) => {
      if (ended) return;
      viewer = createTextViewer(
        workstation,
        build,
        { send, unsent: flow.unsent, drained: flow.drained, save, desktop },
        log,
      );
      for (const text of waiting) viewer.receive(text);
      waiting = [];
    },
    // Whoever started it says why there is none.
    () => undefined,
  );
  return {
    session,
    push: (push) => send(JSON.stringify(push)),
    receive(text) {
      if (ended) return;
      if (viewer !== null) viewer.receive(text);
      else if (waiting.length < MAX_WAITING) waiting.push(text);
    },
    taken(total) {
      if (!flow.taken(total)) breach('acknowledged data that was never sent');
    },
    end,
  };
}
