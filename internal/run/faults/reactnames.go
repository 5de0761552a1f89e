package faults

// A Reaction is a value of [React.Then]. [React] explains each, and the table reactions has what each does.
type Reaction string

// These are the reactions, in the order of that table.
const (
	ThenLoss        Reaction = "loss"
	ThenDelay       Reaction = "delay"
	ThenHold        Reaction = "hold"
	ThenDuplicate   Reaction = "duplicate"
	ThenMiss        Reaction = "miss"
	ThenStray       Reaction = "stray"
	ThenOvertake    Reaction = "overtake"
	ThenLag         Reaction = "lag"
	ThenPivot       Reaction = "pivot"
	ThenTopple      Reaction = "topple"
	ThenHide        Reaction = "hide"
	ThenRestart     Reaction = "restart"
	ThenCrash       Reaction = "crash"
	ThenOutlive     Reaction = "outlive"
	ThenInterrupt   Reaction = "interrupt"
	ThenReceiver    Reaction = "receiver"
	ThenPause       Reaction = "pause"
	ThenSleep       Reaction = "sleep"
	ThenNap         Reaction = "nap"
	ThenPartition   Reaction = "partition"
	ThenRepartition Reaction = "repartition"
	ThenOneWay      Reaction = "oneway"
	ThenBridge      Reaction = "bridge"
	ThenSilence     Reaction = "silence"
	ThenDeafen      Reaction = "deafen"
	ThenSever       Reaction = "sever"
	ThenClog        Reaction = "clog"
	ThenClientPause Reaction = "clientpause"
	ThenClientCut   Reaction = "clientcut"
	ThenStrand      Reaction = "strand"
	ThenClientCrash Reaction = "clientcrash"
	ThenDepose      Reaction = "depose"
	ThenBlackout    Reaction = "blackout"
	ThenDoubt       Reaction = "doubt"
	ThenRewind      Reaction = "rewind"
	ThenBuggify     Reaction = "buggify"
	ThenTear        Reaction = "tear"
	ThenShortWrite  Reaction = "shortwrite"
	ThenFailWrite   Reaction = "failwrite"
	ThenUnsync      Reaction = "unsync"
	ThenKill        Reaction = "kill"
	ThenWriteError  Reaction = "writeerror"
	ThenReadError   Reaction = "readerror"
	ThenSyncFailure Reaction = "syncfailure"
	ThenDiskFull    Reaction = "diskfull"
	ThenReset       Reaction = "reset"
	ThenStall       Reaction = "stall"
)

// Occasions is a value of [React.On].
type Occasions string

// [React] explains these.
const (
	OnRare      Occasions = "rare"
	OnScarce    Occasions = "scarce"
	OnBroadcast Occasions = "broadcast"
	OnLull      Occasions = "lull"
	OnEven      Occasions = "even"
	OnUnusual   Occasions = "unusual"
	OnAll       Occasions = "all"
)
