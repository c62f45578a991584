/** What forms, the CLI and the print loop need to know about a driver. See docs/development/extending.md. */
import type { Traits } from '../domain/printers/connection-schema.ts';
import type { Language } from '../i18n/language.ts';
import type { AddressSyntax } from './address.ts';
import type { StartOptions } from './start-options.ts';

/** Firmware behaviour that the printer's owner has to allow for. */
type Quirk =
  /** During a slow start, the previous result is reported under the new file's name. */
  | 'staleResultDuringStart'
  /** A start waits behind the running command, however long that takes. */
  | 'queuedStart'
  /** The history has only the last run of each file, so it cannot show that no print was missed. */
  | 'lastRunOfEachFile';

/** What the at-most-once start relies on, and a protocol may not have. A person is then asked instead. */
export type Capability =
  /** Deleting a file, which stops a delayed start. Where firmware differs, `Driver.remove` has the last word. */
  | 'deletion'
  /** Giving each run an id, which tells it from another of the same file. */
  | 'runIds'
  /** Saying in its status, also to a new connection, which file the last result belongs to. */
  | 'namedResults'
  /** Answering a start, so that a refusal is known. */
  | 'startAnswer'
  /** Remembering runs before the last, for `Driver.findRun` and `Driver.listRuns`. */
  | 'history';

/** Data only, because the renderer loads it too. */
export type Manifest = Readonly<{
  /** The brand or protocol. It is not translated. */
  name: string;
  /** Printers that use this driver, but that nobody would look for under `name`. The form lists them too. */
  otherNames?: readonly string[];
  address: AddressSyntax & Readonly<{ example: string }>;
  /** What a person enters besides the address. A value for any other field is ignored. */
  fields: Readonly<{
    /** The key or password that the printer needs, if any. `help` says where to find it. */
    secret?: Readonly<{
      label: 'apiKey' | 'password' | 'accessCode';
      help: Readonly<Record<Language, string>>;
      /** Most printers have none, so Add printer asks for it only if the printer does. */
      isRare?: true;
    }>;
    /** An optional serial number, which is pinned as the printer's identity. */
    serial?: true;
  }>;
  /** In the order that the form lists them. */
  startOptions?: StartOptions;
  traits: Traits;
  /** How long the printer may take to report a print after the start command. The default is 60 s. */
  startTimeoutMs?: number;
  quirks?: readonly Quirk[];
  /** The capabilities that are missing on current stock firmware, which is what the simulator runs by default. */
  lacks?: readonly Capability[];
  /** The address also serves a web page. If it is a WebSocket's, or its port is among `apiPorts`, the page is on the default port. */
  webPage?: Readonly<{ apiPorts?: readonly number[] }>;
}>;

/** Whether a protocol is known to lack a capability. `manifest` is undefined if this build has no such driver. */
export const lacks = (manifest: Pick<Manifest, 'lacks'> | undefined, capability: Capability): boolean =>
  manifest?.lacks?.includes(capability) ?? false;
