import { BY_IDS, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { AddTask, CompleteTask, EditTask } from './task-forms.tsx';

export const MAINTENANCE_DIALOGS = {
  'task.create': dialog(AddTask, BY_IDS),
  'task.edit': recordDialog('task', EditTask),
  'task.complete': recordDialog('task', CompleteTask),
};
