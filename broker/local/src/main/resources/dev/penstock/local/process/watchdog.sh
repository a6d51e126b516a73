# Ends what a demo started if the demo itself cannot: reads notes from its standard input and acts when that closes.
# Notes, one a line: "node PID", "gone PID", "postgres DIRECTORY", "file PATH", "scratch DIRECTORY",
# "mount DIRECTORY", "cgroup DIRECTORY", "word WORD" for each word of a last command, "dismiss".
trap '' INT TERM HUP QUIT
nodes=' '
postgres=
files=
scratch=
mounts=
cgroups=
set --
while read -r verb argument; do
  case $verb in
    node) nodes="$nodes$argument " ;;
    gone)
      # A process may be reported as gone twice.
      case $nodes in *" $argument "*) nodes="${nodes%% "$argument" *} ${nodes#* "$argument" }" ;; esac
      ;;
    postgres) postgres=$argument ;;
    file) files="$files$argument
" ;;
    scratch) scratch=$argument ;;
    mount) mounts="$mounts$argument
" ;;
    cgroup) cgroups="$cgroups$argument
" ;;
    word) set -- "$@" "$argument" ;;
    dismiss) exit 0 ;;
  esac
done

alive() {
  for pid in "$@"; do
    kill -0 "$pid" 2>/dev/null && return 0
  done
  return 1
}

# $1: tenths of a second, then pids.
wait_for_end() {
  tries=$1
  shift
  while [ "$tries" -gt 0 ] && alive "$@"; do
    sleep 0.1 2>/dev/null || sleep 1
    tries=$((tries - 1))
  done
}

# A process that writes to a frozen file system cannot be killed.
printf '%s' "$mounts" | sort -u | while read -r path; do
  mountpoint -q "$path" && fsfreeze --unfreeze "$path"
done
# shellcheck disable=SC2086
{
  # The last command is urgent, and nobody needs its nodes again.
  if [ $# -eq 0 ]; then
    kill -TERM $nodes 2>/dev/null
    wait_for_end 40 $nodes
  fi
  kill -KILL $nodes 2>/dev/null
  [ -n "$mounts" ] && wait_for_end 300 $nodes
}
if [ -n "$postgres" ] && [ -r "$postgres/postmaster.pid" ]; then
  read -r pid <"$postgres/postmaster.pid"
  kill -INT "$pid" 2>/dev/null
  wait_for_end 30 "$pid"
  kill -QUIT "$pid" 2>/dev/null
  wait_for_end 20 "$pid"
fi
printf '%s' "$files" | while read -r path; do
  rm -f "$path"
done
printf '%s' "$mounts" | sort -u | while read -r path; do
  umount --lazy "$path"
done
printf '%s' "$cgroups" | sort -u | while read -r path; do
  rmdir "$path"
done
if [ $# -gt 0 ]; then
  # Java does not start in a directory that is gone.
  [ -d "$PWD" ] || cd /
  "$@"
fi
[ -n "$scratch" ] && rm -rf "$scratch"
exit 0
