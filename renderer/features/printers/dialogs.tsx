import { z } from 'zod';
import { BY_ID, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { RetireForm } from '../../components/forms/confirm-form.tsx';
import { AddFoundPrinters } from './connect/add-found-printers.tsx';
import { ConnectPrinter, DisconnectPrinter } from './connect/connect-printer.tsx';
import { ImportHistory } from './connect/import-history.tsx';
import { RecordPrinter } from './connect/record-printer.tsx';
import { PlugDialog } from './power/plug-dialog.tsx';
import { AddPrinter, EditPrinter } from './printer-forms.tsx';

export const PRINTER_DIALOGS = {
  'printer.create': dialog(AddPrinter, {}),
  'printers.create': dialog(AddFoundPrinters, {}),
  'printer.edit': recordDialog('printer', EditPrinter, { expanded: z.boolean().optional() }),
  'printer.connect': recordDialog('printer', ConnectPrinter, { url: z.string().optional() }),
  'printer.disconnect': dialog(DisconnectPrinter, BY_ID),
  'printer.importHistory': recordDialog('printer', ImportHistory),
  'printer.plug': recordDialog('printer', PlugDialog),
  'printer.record': recordDialog('printer', RecordPrinter),
  'printer.retire': recordDialog('printer', ({ id }) => <RetireForm kind="printer" id={id} />),
};
