/** The commands of a board, as far as `printer.cfg` needs them. See https://www.klipper3d.org/Protocol.html. */
const COMMANDS = [
  'allocate_oids count=%c',
  'finalize_config crc=%u',
  'get_config',
  'emergency_stop',
  'config_stepper oid=%c step_pin=%c dir_pin=%c invert_step=%c step_pulse_ticks=%u',
  'queue_step oid=%c interval=%u count=%hu add=%hi',
  'set_next_step_dir oid=%c dir=%c',
  'reset_step_clock oid=%c clock=%u',
  'stepper_get_position oid=%c',
  'stepper_stop_on_trigger oid=%c trsync_oid=%c',
  'config_endstop oid=%c pin=%c pull_up=%c',
  'endstop_home oid=%c clock=%u sample_ticks=%u sample_count=%c rest_ticks=%u pin_value=%c trsync_oid=%c trigger_reason=%c',
  'endstop_query_state oid=%c',
  'config_trsync oid=%c',
  'trsync_start oid=%c report_clock=%u report_ticks=%u expire_reason=%c',
  'trsync_set_timeout oid=%c clock=%u',
  'trsync_trigger oid=%c reason=%c',
  'config_digital_out oid=%c pin=%u value=%c default_value=%c max_duration=%u',
  'update_digital_out oid=%c value=%c',
  'queue_digital_out oid=%c clock=%u on_ticks=%u',
  'set_digital_out_pwm_cycle oid=%c cycle_ticks=%u',
  'config_analog_in oid=%c pin=%u',
  'query_analog_in oid=%c clock=%u sample_ticks=%u sample_count=%c rest_ticks=%u min_value=%hu max_value=%hu range_check_count=%c',
];

const RESPONSES = [
  'config is_config=%c crc=%u is_shutdown=%c move_count=%hu',
  'stepper_position oid=%c pos=%i',
  'endstop_state oid=%c homing=%c next_clock=%u pin_value=%c',
  'trsync_state oid=%c can_trigger=%c trigger_reason=%c clock=%u',
];

const numbered = (formats: string[], first: number) =>
  Object.fromEntries(formats.map((format, index) => [format, first + index]));

/** The data dictionary that a board would send. Ids 0 and 1 belong to `identify`. */
export const DICTIONARY = {
  commands: numbered(COMMANDS, 2),
  responses: numbered(RESPONSES, 2 + COMMANDS.length),
  enumerations: { pin: { P0: [0, 32] } },
  config: { MCU: 'none', CLOCK_FREQ: 1_000_000, STATS_SUMSQ_BASE: 256, ADC_MAX: 4095 },
};
