/** `today`: what needs a person. */
import type { Command } from 'commander';
import type { CliContext } from '../context.ts';
import { formatTable } from '../format.ts';

export function addTodayCommand(program: Command, { reader, print }: CliContext): void {
  program
    .command('today')
    .description('List everything that needs a person, worst first.')
    .action(async () => {
      const list = await reader().attention();
      print(
        list,
        list.items.length === 0
          ? 'Nothing needs you.\n'
          : formatTable(list.items, {
              SEVERITY: 'severity',
              WHAT: 'title',
              DETAIL: ({ file, detail }) => [file, detail].filter(Boolean).join(' · '),
            }),
      );
    });
}
