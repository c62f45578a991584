/** Takes the links that the system hands over, now and later: each is judged here and shown, never obeyed. */
import type { Logger } from '../../logging/logger.ts';
import { linkIn, pageOfLink } from './join-link.ts';

export type LinksOptions = Readonly<{
  /** This start's own arguments. */
  argv: readonly string[];
  /** Shows that address of the page, in the window, before somebody. */
  show: (address: string) => void;
  log: Logger;
}>;

export type Links = Readonly<{
  /** Whether arguments (of a second start) had a link; a good one is shown. */
  take: (argv: readonly string[]) => boolean;
  /** One that the system hands over by itself (macOS). */
  open: (link: string) => void;
}>;

/** @returns takes further ones; that of this start is shown at once */
export function followLinks({ argv, show, log }: LinksOptions): Links {
  const open = (link: string) => {
    const address = pageOfLink(link);
    if (address !== null) show(address);
    // Not a letter of it: it may be an invitation that somebody mistyped.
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
