import { Fragment, useEffect, useState } from 'react';
import { z } from 'zod';
import { canSignIn } from '#shared/domain/access/permissions.ts';
import { detectorOf } from '#shared/domain/detector/schema.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { poll } from '../../lib/poll.ts';
import { settingsHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSettings, useTable } from '../../store/replica/replica-store.ts';
import { closeDialog } from '../../store/ui-store.ts';

const NoFields = z.object({});
const POLL_MS = 2_000;

/** Lists whom a restored backup lets in and where it sends to, and ends their wait. */
export function ReviewAccessDialog() {
  const { t, andList } = useTranslator();
  const { ask } = useClients();
  const users = [...useTable('users').values()].filter(canSignIn);
  const tokens = [...useTable('tokens').values()];
  const { v1Enabled } = useShopSettings();
  const detector = useReplica(({ tables }) => detectorOf(tables));
  const [channels, setChannels] = useState<readonly string[]>([]);
  useEffect(
    () =>
      poll(async () => {
        const answer = await ask('channels', { action: 'list' });
        if (answer.ok)
          setChannels(
            answer.channels.flatMap(({ enabled, name, host }) => (enabled ? `${name} (${host})` : [])),
          );
      }, POLL_MS),
    [ask],
  );
  const groups = [
    ['people', users.map(({ name, role }) => `${name} (${t(`kinds.role.${role}`)})`)],
    [
      'integrations',
      [
        ...tokens.map(({ name, scope }) => `${name} (${t(`kinds.role.${scope}`)})`),
        ...(v1Enabled ? [t('account.v1.name')] : []),
      ],
    ],
    ['notifications', channels],
  ] as const;
  return (
    <CommandForm
      title={t('attention.titles.accessHeld')}
      description={t('recovery.access.description')}
      submit={t('recovery.access.submit')}
      schema={NoFields}
      defaults={{}}
      command={() => ({ type: 'settings.edit', accessHeld: false })}
    >
      <div className="field">
        <dl className="settings-facts card">
          {groups.map(([section, names]) => (
            <Fragment key={section}>
              <dt>
                <a href={settingsHref(section)} onClick={closeDialog}>
                  {t(`recovery.access.${section}`)}
                </a>
              </dt>
              <dd>{names.length > 0 ? andList(names) : t('recovery.access.none')}</dd>
            </Fragment>
          ))}
          {detector && (
            <>
              <dt>
                <a href={settingsHref('integrations')} onClick={closeDialog}>
                  {t('detector.name')}
                </a>
              </dt>
              <dd>{detector.url}</dd>
            </>
          )}
        </dl>
      </div>
    </CommandForm>
  );
}
