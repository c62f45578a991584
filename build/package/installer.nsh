; Extra steps of the per-machine Windows installer.
; The firewall rules apply only to this program, and only on private and domain networks.

!define PRINTRAFT_RULE_LINKS "PrintRaft: other workstations (TCP 7100)"
!define PRINTRAFT_RULE_MDNS "PrintRaft: finding other workstations (UDP 5353)"
!define PRINTRAFT_RULE_SSDP "PrintRaft: finding Bambu Lab printers (UDP 2021)"
!define PRINTRAFT_LINK_KEY "Software\Classes\printraft"
!define PRINTRAFT_RUN_KEY "Software\Microsoft\Windows\CurrentVersion\Run"

!macro printraftDropRules
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall delete rule name="${PRINTRAFT_RULE_LINKS}"'
  Pop $0
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall delete rule name="${PRINTRAFT_RULE_MDNS}"'
  Pop $0
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall delete rule name="${PRINTRAFT_RULE_SSDP}"'
  Pop $0
!macroend

!macro customInstall
  ; Remove existing rules first, so that an update does not duplicate them.
  !insertmacro printraftDropRules
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall add rule name="${PRINTRAFT_RULE_LINKS}" dir=in action=allow program="$INSTDIR\${APP_EXECUTABLE_FILENAME}" protocol=TCP localport=7100 profile=private,domain'
  Pop $0
  ${If} $0 != 0
    DetailPrint "Could not add a firewall rule for TCP 7100: Windows will ask when PrintRaft first starts."
  ${EndIf}
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall add rule name="${PRINTRAFT_RULE_MDNS}" dir=in action=allow program="$INSTDIR\${APP_EXECUTABLE_FILENAME}" protocol=UDP localport=5353 profile=private,domain'
  Pop $0
  ${If} $0 != 0
    DetailPrint "Could not add a firewall rule for UDP 5353: Windows will ask when PrintRaft first starts."
  ${EndIf}
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall add rule name="${PRINTRAFT_RULE_SSDP}" dir=in action=allow program="$INSTDIR\${APP_EXECUTABLE_FILENAME}" protocol=UDP localport=2021 profile=private,domain'
  Pop $0
  ${If} $0 != 0
    DetailPrint "Could not add a firewall rule for UDP 2021: Windows will ask when PrintRaft first starts."
  ${EndIf}
  ; Invitation links. The -- keeps a crafted link from being read as a command-line switch.
  WriteRegStr HKLM "${PRINTRAFT_LINK_KEY}" "" "URL:PrintRaft invitation"
  WriteRegStr HKLM "${PRINTRAFT_LINK_KEY}" "URL Protocol" ""
  WriteRegStr HKLM "${PRINTRAFT_LINK_KEY}\shell\open\command" "" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" -- "%1"'
  ; Users can turn this off under Startup apps in Task Manager.
  WriteRegStr HKLM "${PRINTRAFT_RUN_KEY}" "PrintRaft" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" --hidden'
!macroend

!macro customUnInstall
  !insertmacro printraftDropRules
  DeleteRegKey HKLM "${PRINTRAFT_LINK_KEY}"
  DeleteRegValue HKLM "${PRINTRAFT_RUN_KEY}" "PrintRaft"
!macroend
