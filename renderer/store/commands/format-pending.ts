/** Formats pending commands. */
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { RecordType } from './pending-store.ts';

const MAX_LISTED = 3;

/** Returns a summary (`Saving 2 changes…`) and the affected records (`spool S-1 and job J-2`). */
export function formatPending(
  translator: Translator,
  commands: readonly CommandInput[],
): Readonly<{ message: string; subject: string }> {
  const { t, andList: all, number } = translator;
  const targets = distinct(commands.map((command) => formatTarget(translator, command)));
  const more = targets.length - MAX_LISTED;
  return {
    message: t('shell.pending.saving', { count: commands.length }),
    subject:
      more <= 0
        ? all(targets)
        : t('shell.pending.andMore', {
            subject: targets.slice(0, MAX_LISTED).join(', '),
            number: number(more),
          }),
  };
}

function formatTarget(translator: Translator, command: CommandInput): string {
  const { t } = translator;
  switch (command.type) {
    case 'batch':
      // An import creates records, whereas a bulk action changes existing ones.
      return t(
        command.commands.some(({ type }) => type.endsWith('.create'))
          ? 'shell.pending.subject.batch'
          : 'shell.pending.subject.many',
        { count: command.commands.length },
      );
    case 'activity.undo':
      return t('shell.pending.subject.undo');
    case 'dispatch.pause':
    case 'store.dismiss':
    case 'store.answerPayment':
    case 'store.ignore':
    case 'folder.stop':
    case 'folder.include':
    case 'settings.edit':
    case 'settings.correctPrice':
    case 'settings.deleteOrderFiles':
    case 'settings.importSpoolman':
      return t('shell.pending.subject.settings');
    case 'part.create':
    case 'part.setPlate':
    case 'part.merge':
    case 'part.revise':
    case 'part.edit':
    case 'part.count':
    case 'part.addTemplate':
    case 'part.setTemplate':
    case 'part.import':
      return t('shell.pending.subject.part');
    case 'folder.dismiss':
    case 'file.edit':
    case 'file.delete':
      return t('shell.pending.subject.file');
    case 'task.create':
    case 'task.edit':
    case 'task.complete':
    case 'task.retire':
    case 'task.restore':
      return t('maintenance.pending');
    case 'order.create':
    case 'order.edit':
    case 'order.accept':
    case 'order.fill':
    case 'order.requeue':
    case 'order.reject':
    case 'order.ship':
    case 'order.deliver':
    case 'order.setPostage':
    case 'order.return':
    case 'order.refund':
    case 'order.cancel':
    case 'order.import':
      return t('shell.pending.subject.order');
    case 'product.create':
    case 'product.edit':
    case 'product.answer':
    case 'product.retire':
    case 'product.restore':
    case 'product.import':
      return t('shell.pending.subject.product');
    case 'print.fail':
    case 'print.cancel':
    case 'print.dismissAlarm':
    case 'print.correct':
    case 'print.assign':
    case 'print.accept':
      return t('usage.pending', { print: command.id });
    case 'filament.create':
      return t('shell.pending.subject.newFilament');
    case 'spool.create':
      return t('shell.pending.subject.newSpool');
    case 'printer.create':
      return t('shell.pending.subject.newPrinter');
    case 'job.create':
      return t('shell.pending.subject.newJob');
    case 'job.repeat':
      return t('shell.pending.subject.job', { job: command.job });
    default: {
      // The command type's prefix is the record type.
      const subject = command.type.split('.')[0] as RecordType;
      return t(`shell.pending.subject.${subject}`, {
        id: translator[`${subject}Name`](command.id),
        job: command.id,
      });
    }
  }
}
