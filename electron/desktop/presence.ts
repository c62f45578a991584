/** Status shown outside the window: the tray icon and notifications. */
import { join } from 'node:path';
import type { PageActionId } from '../../shared/contract/actions.ts';
import type { Words } from '../../shared/words/words.ts';
import type { Logger } from '../logging/logger.ts';
import type { Workstation } from '../workstation-interface.ts';
import { notifierKit, trayKit } from './kits.ts';
import { followNotices } from './notices/follow.ts';
import { createNotifier } from './notices/notifier.ts';
import type { Settings } from './settings/settings.ts';
import type { Speaker } from './settings/speaker.ts';
import { followTray } from './tray/follow.ts';
import { failedView, startingView, type TrayView } from './tray/model.ts';
import { openTray } from './tray/tray.ts';

export type PresenceOptions = Readonly<{
  /** Directory of the generated icons. */
  icons: string;
  show: () => void;
  quit: () => void;
  /** Shows the window and dispatches the action to the page. */
  act: (id: PageActionId) => void;
  /** Whether the window has focus. */
  isWatched: () => boolean;
  settings: Pick<Settings, 'now'>;
  speaker: Speaker;
  log: Logger;
}>;

export type Presence = Readonly<{
  /** Shows the starting state. */
  starting: () => void;
  /** Tracks this workstation, replacing any previous one. */
  follow: (workstation: Workstation) => void;
  /** Shows why no workstation is running. */
  failed: (sentence: (words: Words) => string) => void;
  close: () => void;
}>;

/** Creates the tray icon in the starting state. Call once Electron is ready. Never throws. */
export function openPresence(options: PresenceOptions): Presence {
  const { icons, show, quit, act, isWatched, settings, speaker, log } = options;
  const tray = openTray({
    kit: trayKit,
    words: speaker.words(),
    platform: process.platform,
    icons,
    act: { show, quit, newJob: () => act('newJob'), wall: () => act('wall') },
    log,
  });
  // macOS and Windows add the app icon to notifications themselves.
  const icon = process.platform === 'linux' ? { icon: join(icons, 'app', '64x64.png') } : {};
  const notify = createNotifier({ kit: notifierKit, ...icon, show, log });
  let stops: readonly (() => void)[] = [];
  /** Starts updating the tray and returns a cleanup function. Called again when the language changes. */
  let tell: () => () => void = () => () => undefined;
  let untell = tell();
  const leave = () => {
    for (const stop of stops) stop();
    stops = [];
  };
  const retell = () => {
    untell();
    untell = tell();
  };
  const telling = (next: typeof tell) => {
    leave();
    tell = next;
    retell();
  };
  const showing = (view: (words: Words) => TrayView) => () => {
    tray.show(view(speaker.words()));
    return () => undefined;
  };
  const unfollow = speaker.follow(retell);
  return {
    starting: () => telling(showing(startingView)),
    follow: (workstation) => {
      telling(() => followTray(speaker.words(), workstation, tray));
      stops = [
        followNotices(workstation, {
          ...{ notify, isWatched, words: speaker.words },
          wanted: (kind) => settings.now().notices[kind],
        }),
      ];
    },
    failed: (sentence) => telling(showing((words) => failedView(words, sentence(words)))),
    close: () => {
      leave();
      untell();
      unfollow();
      tray.close();
    },
  };
}
