/** The English catalogue. */
import { account } from './account.ts';
import { actions } from './actions.ts';
import { activity } from './activity.ts';
import { alarms } from './alarms.ts';
import { attention } from './attention.ts';
import { authErrors } from './auth-errors.ts';
import { backups } from './backups.ts';
import { cameras } from './cameras.ts';
import { channels } from './channels.ts';
import { controls } from './controls.ts';
import { desktop } from './desktop.ts';
import { detector } from './detector.ts';
import { dispatch } from './dispatch.ts';
import { estimate } from './estimate.ts';
import { ejection } from './ejection.ts';
import { fields } from './fields.ts';
import { filament } from './filament.ts';
import { files } from './files.ts';
import { folder } from './folder.ts';
import { forms } from './forms.ts';
import { health } from './health.ts';
import { history } from './history.ts';
import { imports } from './imports.ts';
import { integrations } from './integrations.ts';
import { jobFiles } from './job-files.ts';
import { jobs } from './jobs.ts';
import { maintenance } from './maintenance.ts';
import { materials } from './materials.ts';
import { kinds } from './kinds.ts';
import { labels } from './labels.ts';
import { lanErrors } from './lan-errors.ts';
import { libraryErrors } from './library-errors.ts';
import { live } from './live.ts';
import { onboarding } from './onboarding.ts';
import { optionScreens } from './option-screens.ts';
import { orderScreens } from './order-screens.ts';
import { membership } from './membership.ts';
import { blockers } from './blockers.ts';
import { buying } from './buying.ts';
import { packing } from './packing.ts';
import { connect } from './connect.ts';
import { checklist } from './checklist.ts';
import { components } from './components.ts';
import { orderActivity } from './order-activity.ts';
import { parts } from './parts.ts';
import { mixed } from './mixed.ts';
import { personalised } from './personalised.ts';
import { power } from './power.ts';
import { printers } from './printers.ts';
import { listings } from './listings.ts';
import { products } from './products.ts';
import { recovery } from './recovery.ts';
import { refusals } from './refusals.ts';
import { reports } from './reports.ts';
import { sales } from './sales.ts';
import { schedule } from './schedule.ts';
import { settings } from './settings.ts';
import { shell } from './shell.ts';
import { shipping } from './shipping.ts';
import { shop } from './shop.ts';
import { errors } from './errors.ts';
import { slicing } from './slicing.ts';
import { stock } from './stock.ts';
import { stores } from './stores.ts';
import { submitter } from './submitter.ts';
import { tasks } from './tasks.ts';
import { today } from './today.ts';
import { units } from './units.ts';
import { updates } from './updates.ts';
import { usage } from './usage.ts';

export const en = {
  account,
  actions,
  activity,
  alarms,
  attention,
  authErrors,
  backups,
  cameras,
  channels,
  controls,
  desktop,
  detector,
  dispatch,
  estimate,
  ejection,
  fields,
  filament,
  files,
  folder,
  forms,
  health,
  history,
  imports,
  integrations,
  jobFiles,
  jobs,
  maintenance,
  materials,
  kinds,
  labels,
  lanErrors,
  libraryErrors,
  live,
  onboarding,
  optionScreens,
  orderScreens,
  membership,
  blockers,
  buying,
  packing,
  checklist,
  components,
  connect,
  orderActivity,
  parts,
  mixed,
  personalised,
  power,
  printers,
  listings,
  products,
  recovery,
  refusals,
  reports,
  sales,
  schedule,
  settings,
  shell,
  shipping,
  shop,
  errors,
  slicing,
  stock,
  stores,
  submitter,
  tasks,
  today,
  units,
  updates,
  usage,
} as const;
