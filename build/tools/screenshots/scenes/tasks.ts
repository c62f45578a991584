/** The dialogs of the everyday tasks. */
import type { OpenDialog } from '#renderer/store/ui-store.ts';
import type { Scene, Stage } from './scene.ts';

/** Restores the dialog as after a reload, since most of them are offered only while a printer is in trouble. */
const restored = (name: string, stage: Stage, dialog: OpenDialog): Scene => ({
  name: `task-${name}`,
  stage,
  screen: 'printers',
  async act({ page, dialog: opened }) {
    await page.evaluate((open) => {
      const stored = JSON.parse(sessionStorage.getItem('printraft.ui') ?? '{}') as { state?: object };
      const state = { ...stored.state, dialog: open, draft: null, draftId: 'scene' };
      sessionStorage.setItem('printraft.ui', JSON.stringify({ ...stored, state }));
    }, dialog);
    await page.reload();
    await opened().waitFor();
  },
});

const loads = ['S-0005', 'S-0007'].map((spool, index) => ({ spool, slot: index + 3, replaces: null }));

export const TASK_FORMS = {
  'printer.clear': restored('plate', 'automatic', { form: 'printer.clear', id: 'MK4S-2', after: null }),
  'printer.changeSpool': restored('spool', 'busy', { form: 'printer.changeSpool', id: 'MK4S-1' }),
  'printer.loadSpools': restored('spools', 'materials', { form: 'printer.loadSpools', id: 'XL-2', loads }),
  'printer.linkSpool': restored('link', 'materials', { form: 'printer.linkSpool', id: 'XL-2', slot: 1 }),
  'spools.addReported': {
    ...restored('reported-spools', 'connected', { form: 'spools.addReported' }),
    screen: 'filament',
  },
  'printer.release': restored('release', 'automatic', { form: 'printer.release', id: 'MK4S-3' }),
  'print.fail': restored('failure', 'materials', { form: 'print.fail', id: 'P-0001' }),
  'job.repeat': restored('repeat', 'busy', {
    form: 'job.repeat',
    id: 'J-0001',
    name: 'bracket.gcode',
    copies: 6,
  }),
};
