/** What a print loop needs from its workstation. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { Print } from '#shared/domain/model.ts';
import type { Manifest } from '#shared/drivers/manifest.ts';
import type { PrintableFiles } from '../../api/library-interface.ts';
import type { Outbox, ShopAccess } from '../outbox/outbox.ts';

export type LoopPorts = ShopAccess &
  Readonly<{
    printer: string;
    /** This workstation's id. Unless it is the owner, the loop only puts endings and faults in its outbox. */
    self: string;
    manifest: Pick<Manifest, 'quirks' | 'lacks' | 'startTimeoutMs'> | undefined;
    library: PrintableFiles;
    outbox: Outbox;
    /** What the previous connection last reported, on whichever workstation. */
    lastReport?: PrinterReport | undefined;
    /** Whether the upload must wait for another printer's upload to the same host. */
    mustWaitForHost?: () => boolean;
    /** See `Observer.unobservedMs`. */
    unobservedMs?: () => number;
    /** See `GapWatch.mayOweGap`. */
    mayOweGap?: () => boolean;
    /** Whether a recovered shop has replaced this one, and may be using this printer. */
    isSuperseded?: () => boolean;
    /** Monotonic ms. */
    now: () => number;
    /** Epoch ms, by the clock that dates commands. */
    shopTime: () => number;
    /** Receives the upload's progress from 0 to 1, and then null when the upload is over. */
    onUpload: (fraction: number | null) => void;
    /** Is called for each report of a print that may eject its part. See `Photos.follow`. */
    onShareLeft?: (print: Print, share: number) => void;
    /** Receives unexpected errors. The loop carries on. */
    onError: (cause: unknown) => void;
  }>;
