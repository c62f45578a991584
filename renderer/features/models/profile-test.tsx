/** What has come of an experimental profile's test part, and the report of a slice that failed. */
import { onlineIn } from '#shared/attention/parts.ts';
import { formatTest, slicingReport } from '#shared/contract/slicing-messages.ts';
import { isExperimental, SLICER_FACTS, slicerOf } from '#shared/domain/files/profiles.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { bestReadiness } from '#shared/domain/slicing/workstations.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { Allowed } from '../../components/allowed.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { settingsHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica, useTable } from '../../store/replica/replica-store.ts';
import { formatExportError } from '../../store/files/format-file-error.ts';
import { closeDialog, showMessage } from '../../store/ui-store.ts';

type Scoped = Readonly<{ scope: string }>;

/** Shows nothing unless the slicer's module has written a report. A failure to save is shown at `scope`. */
export function SaveReport({
  profile,
  problem,
  scope,
}: Scoped & Readonly<{ profile: string | undefined; problem: SliceProblem }>) {
  const translator = useTranslator();
  const { files } = useClients();
  const file = useRecord('files', profile);
  if (file === undefined || problem.report === undefined) return null;
  const save = async () => {
    const failed = await files.saveSlicingReport(slicingReport(file, problem));
    if (failed !== null) showMessage(scope, formatExportError(translator, failed));
  };
  return (
    <Allowed needs="data.export">
      <button type="button" className="button" onClick={() => void save()}>
        {translator.t('slicing.saveReport')}
      </button>
    </Allowed>
  );
}

export function SetUpSlicing({ label = 'setUp' }: Readonly<{ label?: 'setUp' | 'changeProfile' }>) {
  const { t } = useTranslator();
  return (
    <Allowed needs="file.edit">
      <a className="button" href={settingsHref('slicing')} onClick={closeDialog}>
        {t(`slicing.${label}`)}
      </a>
    </Allowed>
  );
}

/** The refusals that another file as the profile cures. */
const PROFILE_PROBLEMS: readonly SliceProblem['code'][] = ['addedEjection', 'olderProfile', 'noSettings'];

export function ChangeProfile({ problem }: Readonly<{ problem: SliceProblem }>) {
  return PROFILE_PROBLEMS.includes(problem.code) && <SetUpSlicing label="changeProfile" />;
}

/** The buttons for a profile that has failed its test. */
export function FailedTestActions({
  profile: id,
  problem,
  scope,
}: Scoped & Readonly<{ profile: string; problem: SliceProblem }>) {
  const { t } = useTranslator();
  const run = useRunCommand();
  const chosen = useRecord('files', id)?.profile ?? null;
  const choose = (profile: LibraryFile['profile']) => () => run({ type: 'file.edit', id, profile }, scope);
  return (
    <>
      <Allowed needs="file.edit">
        <button type="button" className="button" onClick={choose(chosen)}>
          {t('slicing.profiles.testAgain')}
        </button>
        <button type="button" className="button" onClick={choose(null)}>
          {t('slicing.profiles.stop')}
        </button>
      </Allowed>
      <SaveReport profile={id} problem={problem} scope={scope} />
    </>
  );
}

function useStanding(file: LibraryFile) {
  const health = useReplica((replica) => replica.health);
  return bestReadiness({ slicers: useTable('slicers') }, file, onlineIn(health));
}

/** It stands inside a paragraph. */
export function ProfileTest({ file, scope }: Scoped & Readonly<{ file: LibraryFile }>) {
  const translator = useTranslator();
  const standing = useStanding(file);
  if (!isExperimental(file)) return null;
  return (
    <span className="profile-test">
      <span role="status" className={standing.code === 'failed' ? 'field-error' : undefined}>
        {formatTest(translator, file, standing)}
      </span>
      {standing.code === 'failed' && (
        <span className="button-row">
          <FailedTestActions profile={file.id} problem={standing.problem} scope={scope} />
        </span>
      )}
    </span>
  );
}

/** Says on a file's page that it is a profile. */
export function ProfileInUse({ file }: Readonly<{ file: LibraryFile }>) {
  const { t } = useTranslator();
  const { code } = useStanding(file);
  const scope = `profile:${file.id}`;
  return (
    <>
      <p className="muted">
        {joinFacts(
          isExperimental(file) &&
            t('slicing.profiles.experimental', { slicer: SLICER_FACTS[slicerOf(file)].label }),
          (code === 'ready' || !isExperimental(file)) && t('slicing.profiles.inUse'),
        )}
        <ProfileTest file={file} scope={scope} />
      </p>
      {isExperimental(file) && code === 'missing' && (
        <div className="button-row">
          <SetUpSlicing />
        </div>
      )}
      <InlineNotice scope={scope} />
    </>
  );
}
