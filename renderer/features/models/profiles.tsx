/** The files whose settings new parts are sliced with, and the computers that can do it. */
import { Eye, EyeOff, Layers, X } from 'lucide-react';
import {
  isExperimental,
  isSlicerTooNew,
  shortVersion,
  SLICER_FACTS,
  slicerOf,
  whyNotProfile,
} from '#shared/domain/files/profiles.ts';
import { SLICER_NAMES } from '#shared/domain/files/schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { Slicers } from '#shared/domain/slicing/schema.ts';
import { profilesOf } from '#shared/domain/slicing/tasks.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { type DesktopSettings, SLICER_SETTINGS } from '#shared/contract/desktop.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import type { DesktopRequestFn } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { partHref, useLibrary } from '../files/parts.ts';
import { rowsOf } from '../files/selectors.ts';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { ProfileTest } from './profile-test.tsx';

const SCOPE = 'slicing';
/** Older files are made profiles from their own menus. */
const MAX_OFFERED = 10;

/** Returns a function that gives a file's menu entries as a profile, which are none if it cannot be one. */
export function useProfileActions(scope: string): (file: LibraryFile) => MenuAction[] {
  const { t } = useTranslator();
  const run = useRunCommand();
  return (file) => {
    const sets = (
      profile: LibraryFile['profile'],
      text: 'use' | 'stop' | 'check' | 'trust',
      Icon: typeof X,
    ) => ({
      label: t(`slicing.profiles.${text}`),
      icon: <Icon size={15} />,
      needs: 'file.edit' as const,
      run: () => run({ type: 'file.edit', id: file.id, profile }, scope),
    });
    // A file for two nozzles is offered too, so that its refusal can say why.
    if (file.profile === null)
      return whyNotProfile(file) === 'notProfile' ? [] : [sets('review', 'use', Layers)];
    const other =
      file.profile === 'review' ? sets('automatic', 'trust', EyeOff) : sets('review', 'check', Eye);
    return [other, sets(null, 'stop', X)];
  };
}

function formatSetup({ t, modelName, millimetres }: Translator, file: LibraryFile): string {
  const { printerModel, nozzleUm, plates } = file;
  return joinFacts(
    printerModel && modelName(printerModel),
    plates[0]?.filaments[0]?.material,
    plates[0]?.filaments.length === 2 && t('slicing.profiles.twoColours'),
    nozzleUm !== null && millimetres(nozzleUm),
    isExperimental(file) &&
      t('slicing.profiles.experimental', { slicer: SLICER_FACTS[slicerOf(file)].label }),
  );
}

function formatPrograms({ t }: Translator, { programs, tests }: Slicers): string {
  const texts = programs.map(({ name, version: stated, build }) => {
    const { label: slicer, newest = '' } = SLICER_FACTS[name];
    // A program that prints no version states it in the test part's G-code.
    const version = stated || tests.find((test) => test.build === build)?.version;
    if (!version) return slicer;
    return isSlicerTooNew(name, version)
      ? t('slicing.computers.tooNew', { slicer, version, newest })
      : `${slicer} ${shortVersion(version)}`;
  });
  return joinFacts(...texts);
}

function ChosenSlicers({ app, request }: Readonly<{ app: DesktopSettings; request: DesktopRequestFn }>) {
  const { t } = useTranslator();
  return (
    <>
      <SettingsRow name={t('slicing.computers.program')} description={t('slicing.computers.usual')}>
        <button type="button" className="button" onClick={() => void request({ type: 'chooseSlicer' })}>
          {t('slicing.computers.choose')}
        </button>
      </SettingsRow>
      {SLICER_NAMES.map((slicer) => {
        const path = app[SLICER_SETTINGS[slicer]];
        const { label } = SLICER_FACTS[slicer];
        return (
          path !== undefined && (
            <SettingsRow key={slicer} name={label} description={path}>
              <button
                type="button"
                className="button"
                onClick={() => void request({ type: 'forgetSlicer', slicer })}
              >
                {t('slicing.computers.forget', { slicer: label })}
              </button>
            </SettingsRow>
          )
        );
      })}
    </>
  );
}

/** @param app the desktop app's settings, if this person may change them */
export function SlicingSettings({
  app,
  request,
}: Readonly<{ app: DesktopSettings | null; request: DesktopRequestFn }>) {
  const translator = useTranslator();
  const { t } = translator;
  const library = useLibrary();
  const slicers = useTable('slicers');
  const renderers = useTable('renderers');
  const hasTemplate = library.parts.values().some(({ template }) => template !== null);
  const members = useReplica(({ health }) => health?.members) ?? [];
  const actionsFor = useProfileActions(SCOPE);
  const profiles = profilesOf(library);
  const offered = rowsOf(library)
    .flatMap(({ name, plates }) => plates.flatMap(({ file, slice }) => (slice ? [] : { name, file })))
    .filter(({ file }) => file.profile === null && whyNotProfile(file) === null)
    .sort((a, b) => b.file.createdAt - a.file.createdAt)
    .slice(0, MAX_OFFERED)
    .flatMap(({ name, file }) =>
      actionsFor(file).map((action) => ({
        ...action,
        key: file.id,
        label: name,
        hint: formatSetup(translator, file),
      })),
    );
  const add = t('slicing.profiles.add');
  // Computers look for the slicer only once it has something to do.
  const absent = t(profiles.length > 0 ? 'slicing.computers.none' : 'slicing.computers.unknown');
  return (
    <>
      <SettingsGroup title={t('slicing.profiles.title')} description={t('slicing.profiles.description')}>
        {profiles.map((file) => (
          <SettingsRow
            key={file.id}
            name={formatSetup(translator, file)}
            description={
              <>
                <a href={partHref(file.id)}>{file.name}</a> ·{' '}
                {t(`slicing.profiles.${file.profile ?? 'review'}`)}
                <ProfileTest file={file} scope={SCOPE} />
              </>
            }
          >
            <ActionMenu label={t('files.more', { name: file.name })} actions={actionsFor(file)} />
          </SettingsRow>
        ))}
        <div className="settings-row">
          <p className="settings-text muted">{t('slicing.profiles.hint')}</p>
          <ActionMenu label={add} trigger={add} actions={offered} />
        </div>
        <InlineNotice scope={SCOPE} />
      </SettingsGroup>
      <SettingsGroup title={t('slicing.computers.title')} description={t('slicing.computers.description')}>
        {members.map(({ id, name }) => {
          const found = slicers.get(id);
          return (
            <SettingsRow
              key={id}
              name={name}
              description={found ? formatPrograms(translator, found) : absent}
            />
          );
        })}
        {app ? (
          <ChosenSlicers app={app} request={request} />
        ) : (
          <div className="settings-row">
            <p className="settings-text muted">{t('slicing.computers.elsewhere')}</p>
          </div>
        )}
      </SettingsGroup>
      <SettingsGroup title="OpenSCAD" description={t('personalised.template.computers')}>
        {members.map(({ id, name }) => {
          const version = renderers.get(id)?.version;
          const missing = t(hasTemplate ? 'slicing.computers.none' : 'personalised.template.unknown');
          return <SettingsRow key={id} name={name} description={version ? `OpenSCAD ${version}` : missing} />;
        })}
      </SettingsGroup>
    </>
  );
}
