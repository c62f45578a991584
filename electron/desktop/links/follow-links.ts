/** Validates deep links from the OS. A link only opens a screen; it never triggers an action. */
import type { Logger } from '../../logging/logger.ts';
import { linkIn, pageOfLink } from './join-link.ts';

export type LinksOptions = Readonly<{
  /** Command-line arguments of this process. */
  argv: readonly string[];
  /** Shows the window at the given route. */
  show: (address: string) => void;
  log: Logger;
}>;

export type Links = Readonly<{
  /**
   * Opens the link in a second instance's arguments if it is valid. Returns whether there was a link at all.
   */
  take: (argv: readonly string[]) => boolean;
  /** Opens a link that the OS delivers directly (macOS). */
  open: (link: string) => void;
}>;

/** Opens any link in `argv` immediately and returns a handler for later ones. */
export function followLinks({ argv, show, log }: LinksOptions): Links {
  const open = (link: string) => {
    const address = pageOfLink(link);
    if (address !== null) show(address);
    // Never log the content: it may be a mistyped invitation.
    else log.warn(`Ignored an unrecognised link of ${link.length} characters.`);
  };
  const take = (given: readonly string[]) => {
    const link = linkIn(given);
    if (link !== null) open(link);
    return link !== null;
  };
  take(argv);
  return { take, open };
}
