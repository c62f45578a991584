/** From format 13 to 14. */
import previousDefaults from '../defaults/13.json' with { type: 'json' };
import type { Migration } from '../types.ts';
import { markHotendsUnread } from './hotends.ts';
import { migrateLedger } from './ledger.ts';
import { archivePersonalised } from './personalised.ts';
import { keepOpenApi } from './open-api.ts';
import { keepSendingPhotos } from './channels.ts';
import { addVariants } from './variants.ts';
import { hideCameraPaths } from './cameras.ts';
import { listSlicers } from './slicers.ts';

export const TO_FORMAT_14: Migration = {
  format: 14,
  previousDefaults,
  steps: [
    migrateLedger,
    markHotendsUnread,
    archivePersonalised,
    keepOpenApi,
    keepSendingPhotos,
    hideCameraPaths,
    addVariants,
    listSlicers,
  ],
};
