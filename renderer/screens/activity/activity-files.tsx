import { Download } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Activity } from '../../../shared/domain/model.ts';
import type { Words } from '../../../shared/words/words.ts';
import { ActionMenu } from '../../parts/action-menu.tsx';
import { clearMessage, setNotice } from '../../store/desk.ts';
import { useFiles } from '../../store/files.ts';
import { readAll, useReader } from '../../store/reader.ts';
import { ACTIVITY_HEADER, activityRow, findActivities, originalsIn } from '../../view/activity.ts';
import { toldIfSlow } from '../../store/slow-work.ts';
import { notSavedWords } from '../../view/file-words.ts';
import { useWords } from '../../store/language.ts';
import type { ActivityFilter } from '../../view/activity.ts';

/** Entries formatted before yielding to the event loop. */
const AT_A_TIME = 500;

async function rowsOf(words: Words, all: readonly Activity[], filter: ActivityFilter) {
  const rows = [ACTIVITY_HEADER];
  const now = Date.now();
  const original = originalsIn(all);
  for (let from = 0; from < all.length; from += AT_A_TIME) {
    const found = findActivities(words, all.slice(from, from + AT_A_TIME), filter, now, original);
    rows.push(...found.map((activity) => activityRow(words, activity, original)));
    await new Promise((resolve) => setTimeout(resolve));
  }
  return rows;
}

/** Exports all activity that matches the filter as CSV, including pages not yet loaded. */
export function ActivityFiles({ filter }: Readonly<{ filter: ActivityFilter }>) {
  const reader = useReader();
  const files = useFiles();
  const words = useWords();
  const shown = useRef(true);
  useEffect(() => {
    shown.current = true;
    return () => {
      shown.current = false;
    };
  }, []);
  const isShown = () => shown.current;
  const save = async () => {
    clearMessage('page');
    try {
      const all = await readAll(reader, 'activity', isShown);
      if (!isShown()) return;
      const rows = await rowsOf(words, all, filter);
      if (!isShown()) return;
      const failed = await files.saveActivity(rows);
      if (failed !== null) setNotice('page', { text: notSavedWords(words, failed), doubt: null });
    } catch {
      setNotice('page', { text: notSavedWords(words, { code: 'unreached' }), doubt: null });
    }
  };
  return (
    <ActionMenu
      label={words.t('activity.files')}
      actions={[
        {
          label: words.t('activity.exportCsv'),
          icon: <Download aria-hidden size={15} />,
          run: () => void toldIfSlow('files', save()),
        },
      ]}
    />
  );
}
