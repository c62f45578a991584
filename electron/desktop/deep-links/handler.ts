/** Validates deep links from the OS. A link only opens a screen; it never triggers an action. */
import type { Logger } from '../../platform/logging/logger.ts';
import { findDeepLink, routeForLink } from './join-link.ts';

export type DeepLinkOptions = Readonly<{
  /** Command-line arguments of this process. */
  argv: readonly string[];
  /** Shows the window at the given route. */
  show: (route: string) => void;
  log: Logger;
}>;

export type DeepLinkHandler = Readonly<{
  /**
   * Opens the link in a second instance's arguments if it is valid. Returns whether there was a link at all.
   */
  handleArgv: (argv: readonly string[]) => boolean;
  /** Opens a link that the OS delivers directly (macOS). */
  open: (link: string) => void;
}>;

/** Opens any link in `argv` immediately and returns a handler for later ones. */
export function handleDeepLinks({ argv, show, log }: DeepLinkOptions): DeepLinkHandler {
  const open = (link: string) => {
    const route = routeForLink(link);
    if (route !== null) show(route);
    // Never log the content: it may be a mistyped invitation.
    else log.warn(`Ignored an unrecognised link of ${link.length} characters.`);
  };
  const handleArgv = (args: readonly string[]) => {
    const link = findDeepLink(args);
    if (link !== null) open(link);
    return link !== null;
  };
  handleArgv(argv);
  return { handleArgv, open };
}
