name: Printer recording
description: Report a problem with a printer, or show us one that works.
title: 'Recording: '
body:
  - type: markdown
    attributes:
      value: >
        A recording lets us test PrintRaft against a printer that we do not have. As an admin, choose **Record this
        printer** in the printer's menu. While it records, do what went wrong, or start, pause and resume a print.


        Keys, serial numbers, addresses, names, pictures and file contents are removed. The file is plain text, so you
        can read it before you send it.
  - type: input
    id: printer
    attributes:
      label: Printer
      description: The maker and model, and any filament changer or modification.
    validations:
      required: true
  - type: textarea
    id: events
    attributes:
      label: What happened
      description: What did the printer do during the recording, and what did PrintRaft show?
    validations:
      required: true
  - type: textarea
    id: recording
    attributes:
      label: Recording
      description: Zip `printer-recording.jsonl` and drop it here.
    validations:
      required: true
  - type: checkboxes
    id: permission
    attributes:
      label: Permission
      options:
        - label: The recording may be published in this repository as a test, under its licence.
          required: true
