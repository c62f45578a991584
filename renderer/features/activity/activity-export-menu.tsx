import { Download } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Activity } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { clearMessage, showMessage } from '../../store/ui-store.ts';
import { readAll } from '../../store/archive/archive-reader.ts';
import {
  ACTIVITY_HEADER,
  type ActivityFilter,
  createActivityLookup,
  findActivities,
  toCsvRow,
} from './selectors.ts';
import { trackSlowTask } from '../../store/slow-tasks-store.ts';
import { formatExportError } from '../../store/files/format-file-error.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useClients } from '../../store/clients.ts';

/** Entries formatted before yielding to the event loop. */
const BATCH_SIZE = 500;

async function rowsOf(translator: Translator, all: readonly Activity[], filter: ActivityFilter) {
  const rows = [ACTIVITY_HEADER];
  const now = Date.now();
  const original = createActivityLookup(all);
  for (let from = 0; from < all.length; from += BATCH_SIZE) {
    const found = findActivities(translator, all.slice(from, from + BATCH_SIZE), filter, now, original);
    rows.push(...found.map((activity) => toCsvRow(translator, activity, original)));
    await new Promise((resolve) => setTimeout(resolve));
  }
  return rows;
}

/** Exports all activity that matches the filter as CSV, including pages not yet loaded. */
export function ActivityExportMenu({ filter }: Readonly<{ filter: ActivityFilter }>) {
  const { reader, files } = useClients();
  const translator = useTranslator();
  const mounted = useRef(true);
  useEffect(() => {
    mounted.current = true;
    return () => {
      mounted.current = false;
    };
  }, []);
  const isMounted = () => mounted.current;
  const save = async () => {
    clearMessage('page');
    try {
      const all = await readAll(reader, 'activity', isMounted);
      if (!isMounted()) return;
      const rows = await rowsOf(translator, all, filter);
      if (!isMounted()) return;
      const failed = await files.saveActivity(rows);
      if (failed !== null) showMessage('page', formatExportError(translator, failed));
    } catch {
      showMessage('page', formatExportError(translator, { code: 'unreachable' }));
    }
  };
  return (
    <ActionMenu
      label={translator.t('activity.files')}
      actions={[
        {
          label: translator.t('activity.exportCsv'),
          icon: <Download size={15} />,
          needs: 'data.export',
          run: () => void trackSlowTask('files', save()),
        },
      ]}
    />
  );
}
