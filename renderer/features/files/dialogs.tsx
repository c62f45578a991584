import { useState } from 'react';
import { z } from 'zod';
import { BY_ID, BY_IDS, dialog, NotFoundDialog, recordDialog } from '../../components/define-dialog.tsx';
import { useReplica } from '../../store/replica/replica-store.ts';
import { DeleteFiles, MoveFiles, TagFiles } from './bulk-file-forms.tsx';
import { DeleteFile, EditFile, QueueFile } from './file-forms.tsx';
import { NewVersion } from './new-version.tsx';
import { MergePart, RenamePart } from './part-forms.tsx';
import { CheckSlice } from '../models/model-panel.tsx';
import { ScalePart } from '../models/scale.tsx';
import { ChooseModels } from '../mixed/choose-models.tsx';

const FROM_PARTS = { parts: z.array(z.string()).optional() };

export const FILE_DIALOGS = {
  'part.edit': recordDialog('part', RenamePart),
  'part.merge': recordDialog('part', MergePart),
  'part.approve': recordDialog('part', CheckSlice, { inForm: z.boolean().optional() }),
  'part.revise': dialog(NewVersion, {
    parts: BY_IDS.ids,
    order: z.string().optional(),
    files: BY_IDS.ids.optional(),
  }),
  'part.scale': recordDialog('part', ScalePart, { scalePercent: z.number() }),
  'file.mix': recordDialog('file', ChooseModels),
  'file.edit': recordDialog('file', EditFile),
  'file.queue': recordDialog('file', QueueFile, {
    plateIndex: z.int().optional(),
    printer: z.string().optional(),
    part: z.string().optional(),
  }),
  'file.delete': dialog(DeleteForm, { ...BY_ID, ...FROM_PARTS }),
  'files.move': dialog(MoveFiles, { ...BY_IDS, rename: z.string().optional() }),
  'files.tag': dialog(TagFiles, BY_IDS),
  'files.delete': dialog(DeleteFiles, { ...BY_IDS, ...FROM_PARTS }),
};

function DeleteForm({ id, parts }: Readonly<{ id: string; parts?: string[] }>) {
  // Read once, because a deleted record disappears just before its form closes.
  const [file] = useState(() => useReplica.getState().tables.files.get(id));
  return file ? <DeleteFile file={file} parts={parts} /> : <NotFoundDialog kind="file" id={id} />;
}
