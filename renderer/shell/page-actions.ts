import { useRef } from 'react';
import type { PageActionId } from '#shared/contract/actions.ts';
import { useExport } from '../features/imports/import-export-menu.tsx';
import { useUndo } from '../store/commands/command-context.ts';
import { openDialog } from '../store/ui-store.ts';
import { isUndoInFlight, reportNothingToUndo, useUndoStore } from '../store/undo/undo-store.ts';
import { openOverlay } from './overlay-store.ts';
import { usePendingCommands } from '../store/commands/pending-store.ts';
import { setTheme } from '../store/preferences/theme-store.ts';
import { usePickFiles } from '../features/files/uploads/file-picker.tsx';
import { useClients } from '../store/clients.ts';

const go = (address: string) => () => {
  location.hash = address;
};

/** Theme actions, which are also available during onboarding. */
export const THEME_ACTIONS = {
  themeSystem: () => setTheme('system'),
  themeLight: () => setTheme('light'),
  themeDark: () => setTheme('dark'),
} as const;

/** Handlers for every action that runs in the renderer. */
export function usePageActions(): Readonly<Record<PageActionId, () => void>> {
  const runUndo = useUndo();
  const { settled } = useClients().commandClient;
  const isWaiting = useRef(false);
  const save = useExport();
  const pickFiles = usePickFiles();
  return {
    newJob: () => openDialog({ form: 'job.create' }),
    newOrder: () => openDialog({ form: 'order.create' }),
    queueFiles: () => pickFiles('queue'),
    addFiles: () => pickFiles('library'),
    addSpool: () => openDialog({ form: 'spool.create' }),
    addPrinter: () => openDialog({ form: 'printer.create' }),
    importFile: () => openDialog({ form: 'import' }),
    importFromStore: () => openDialog({ form: 'import' }),
    exportEverything: () => save('everything'),
    inviteWorkstation: () => openDialog({ form: 'shop.invite' }),
    weighSpool: () => openOverlay('weigh'),
    palette: () => openOverlay('palette'),
    shortcuts: () => openOverlay('shortcuts'),
    goToday: go('#/today'),
    goPrinters: go('#/printers'),
    goFilament: go('#/filament'),
    goJobs: go('#/jobs'),
    goOrders: go('#/orders'),
    goProducts: go('#/products'),
    goTimeline: go('#/jobs/timeline'),
    goFiles: go('#/files'),
    goPrints: go('#/prints'),
    goReports: go('#/reports'),
    goActivity: go('#/activity'),
    goShop: go('#/settings/computers'),
    wall: go('#/wall'),
    settings: go('#/settings'),
    about: go('#/settings/about'),
    ...THEME_ACTIONS,
    search() {
      const field = document.querySelector<HTMLInputElement>('main input[type=search]');
      if (field === null) openOverlay('palette');
      else field.select();
      field?.focus();
    },
    undo() {
      // Ignore repeated presses while the last change is still saving.
      if (isWaiting.current) return;
      isWaiting.current = true;
      void settled().then((isDone) => {
        isWaiting.current = false;
        // The last change was not confirmed and shows its own error. Do not undo the one before it.
        if (!isDone) return;
        const { byKey } = usePendingCommands.getState();
        const last = useUndoStore.getState().undoable.findLast((ids) => !isUndoInFlight(ids, byKey));
        if (last === undefined) reportNothingToUndo();
        else runUndo(last);
      });
    },
  };
}
